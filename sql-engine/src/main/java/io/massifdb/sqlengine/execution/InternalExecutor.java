package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.execution.Executor;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DirectReads;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.ScopedEvaluation;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.trigger.StatementTriggers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.RoutinePort;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.plan.SessionPlans;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the server's own statements inside the session's transaction, without output and without
/// checking the user's privileges on tables. Each caller names the role under which the expressions
/// run.
public final class InternalExecutor {
  private final PlanExecutor executor;
  private final SessionPlans plans;
  private final BlockStatus status;
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final OwnerWork roles;

  InternalExecutor(
      PlanExecutor executor,
      SessionPlans plans,
      BlockStatus status,
      KvTransaction kv,
      CatalogView catalogView,
      OwnerWork roles) {
    this.roles = roles;
    this.executor = executor;
    this.plans = plans;
    this.status = status;
    this.kv = kv;
    this.catalogView = catalogView;
  }

  /// Returns a context for parsing, printing and comparing values. It refuses to call routines; see
  /// [#run].
  public EvaluationContext evaluation() {
    return new WithoutRoutines(executor.evaluation(List.of()));
  }

  /// Runs work that evaluates stored expressions without a statement, such as filling an index.
  public void run(RunAs role, Consumer<EvaluationContext> work) {
    var _ =
        call(
            role,
            evaluation -> {
              work.accept(evaluation);
              return role;
            });
  }

  public <T> T call(RunAs role, Function<EvaluationContext, T> work) {
    return roles.get(role, () -> work.apply(executor.evaluation(List.of())));
  }

  /// Runs a statement for DDL, whose reads are validated at commit. Returns the row count.
  public long define(RunAs role, String sql) {
    status.ensure();
    return define(role, sql, catalogView.catalog());
  }

  /// The transaction's rows, for a check that is validated at the commit.
  public DataAccess guardedData() {
    status.ensure();
    return DataAccess.guarding(kv.open());
  }

  /// Runs a statement for DDL under the intermediate catalog of a schema change in progress.
  public long define(RunAs role, String sql, CatalogSnapshot catalog) {
    status.ensure();
    PlannedStatement plan = plans.under(catalog, sql);
    return roles.get(
        role,
        () -> {
          requireCalls(plan);
          try (ResultCursor cursor =
              executor.open(
                  plan.withBatchedWrites(), executor.evaluation(List.of()), /* guards= */ true)) {
            cursor.drain();
            executor.runKeyActionsAndTriggers(cursor.references());
            return cursor.rowCount();
          }
        });
  }

  /// Runs a statement without foreign key actions, which are the caller's responsibility, under a
  /// catalog that shows more than the transaction's. Returns the number of rows written.
  public long runWithoutKeyActions(RunAs role, String sql, CatalogSnapshot catalog) {
    status.ensure();
    PlannedStatement plan = plans.under(catalog, sql);
    return roles.get(role, () -> runWithoutKeyActions(plan, Arguments.NONE));
  }

  /// Runs a statement that contains a user's query, under that user's policies.
  public long runWithoutKeyActions(
      RunAs role, String sql, Arguments arguments, CatalogSnapshot catalog, Rights user) {
    status.ensure();
    PlannedStatement plan = plans.under(catalog, sql, arguments.types(), user);
    return roles.get(role, () -> runWithoutKeyActions(plan, arguments));
  }

  private long runWithoutKeyActions(PlannedStatement plan, Arguments arguments) {
    requireCalls(plan);
    try (ResultCursor cursor =
        executor.open(
            plan.withBatchedWrites(),
            executor.evaluation(arguments.values()),
            /* guards= */ false)) {
      cursor.drain();
      return cursor.rowCount();
    }
  }

  /// The table's layout with the expressions of its indexes; see [#run].
  public TableLayout indexedLayout(TableDescriptor table) {
    return plans.indexedLayout(table, catalogView.catalog());
  }

  public List<SqlType> types(String sql, CatalogSnapshot catalog) {
    return plans.under(catalog, sql).types();
  }

  /// Returns the single value of a query that contains a user's expression, so privileges are
  /// checked.
  public @Nullable Object value(RunAs role, String sql, CatalogSnapshot catalog) {
    status.ensure();
    PlannedStatement plan = plans.under(catalog, sql);
    executor.requireRights(plan);
    return roles.<@Nullable Object>get(role, () -> firstValue(plan));
  }

  /// Returns the single value of an internal query, or null if it finds no row.
  public @Nullable Object ownValue(RunAs role, String sql) {
    status.ensure();
    PlannedStatement plan = plans.under(catalogView.catalog(), sql);
    return roles.<@Nullable Object>get(role, () -> firstValue(plan));
  }

  private @Nullable Object firstValue(PlannedStatement plan) {
    requireCalls(plan);
    try (ResultCursor cursor =
        executor.open(plan, executor.evaluation(List.of()), /* guards= */ false)) {
      Batch batch = cursor.next();
      return batch == null ? null : batch.get(0, 0);
    }
  }

  /// The statements of DDL contain users' expressions, whose functions the running role must be
  /// allowed to call.
  private void requireCalls(PlannedStatement plan) {
    executor.requireRights(Each.filter(plan.accesses(), Access.OnFunction.class::isInstance));
  }

  public SessionTriggers triggers() {
    return executor.triggers();
  }

  /// Runs a statement that enforces a constraint of the table, so its reads are validated at
  /// commit. At READ COMMITTED the caller arranges that with `Transaction.checkRepeatably`.
  public <T extends @Nullable Object> T guard(
      TableDescriptor table, String sql, KeyMatch match, Function<ResultCursor, T> reader) {
    return read(table, sql, match, () -> new ReferenceEvents(triggers()), reader);
  }

  /// Like [#guard], for the action of a foreign key. Its triggers fire with those of the statement
  /// that caused it.
  public void act(
      TableDescriptor table,
      String sql,
      KeyMatch match,
      StatementTriggers ofCause,
      Consumer<ResultCursor> reader) {
    long kept = ofCause.rowsKept();
    var _ =
        executor
            .retries()
            .run(
                () ->
                    read(
                        table,
                        sql,
                        match,
                        () -> new ReferenceEvents(triggers(), ofCause),
                        cursor -> {
                          reader.accept(cursor);
                          return table;
                        }),
                () -> ofCause.rowsKept() == kept,
                ofCause.restorer());
  }

  /// The events must be created after the statement begins, or its own writes would count as
  /// another statement's.
  private <T extends @Nullable Object> T read(
      TableDescriptor table,
      String sql,
      KeyMatch match,
      Supplier<ReferenceEvents> events,
      Function<ResultCursor, T> reader) {
    StoredRows stored = match.stored();
    PlannedStatement plan =
        stored == null
            ? plans.withoutPolicies(sql, match.parameterTypes(), match.parameters())
            : plans.over(stored, sql, match.parameterTypes(), match.parameters());
    if (!plan.tables().contains(table.id())) {
      // A schema can be renamed without a lock on its tables, while the plan waits for a partition.
      throw new StaleCatalogException(
          "the name of a constraint's table now refers to another table", table.id());
    }
    ExecutionContext context = beginGuarding(plan, match).withReferences(events.get());
    return roles.<T>get(
        RunAs.forKeyOf(table),
        () -> {
          if (plan.plan() instanceof PhysicalPlan.Mutation) {
            executor.requireRights(Each.filter(plan.accesses(), InternalExecutor::changesRows));
          }
          try (ResultCursor cursor =
              stored == null
                  ? Executor.execute(plan.plan(), context)
                  : Executor.execute(plan.plan(), context, stored.name(), match.keys())) {
            return reader.apply(cursor);
          }
        });
  }

  private ExecutionContext beginGuarding(PlannedStatement plan, KeyMatch match) {
    ExecutionContext context = executor.beginGuarding(plan, match.parameters());
    DataAccess data = context.data();
    return data.reads().isReadCommitted()
        ? context.withData(data.withReads(new DirectReads(kv.open(), /* guards= */ false, null)))
        : context;
  }

  /// An action fails if the table's owner has given up the privilege that it needs.
  private static boolean changesRows(Access access) {
    return access instanceof Access.OnRelation it
        && (it.privilege().equals("update") || it.privilege().equals("delete"));
  }

  /// An evaluation context that refuses to call routines, for work that has named no role to run
  /// them as.
  private static final class WithoutRoutines extends ScopedEvaluation {
    WithoutRoutines(EvaluationContext session) {
      super(session);
    }

    @Override
    public RoutinePort routines() {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot call a routine in this operation");
    }
  }
}
