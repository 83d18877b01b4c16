package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.Executor;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DirectReads;
import io.massifdb.execution.access.DirectWrites;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.context.PartitionAccess;
import io.massifdb.execution.context.RowIdSource;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.trigger.StatementTriggers;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.effects.EvaluationOrder;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.bulk.BulkLoads;
import io.massifdb.sqlengine.execution.bulk.InsertSink;
import io.massifdb.sqlengine.execution.plan.SessionPlans;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.retry.RepeatGuard;
import io.massifdb.sqlengine.execution.retry.StatementRetries;
import io.massifdb.sqlengine.execution.routine.SessionRoutines;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.authorization.AccessCheck;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.settings.Derived;
import io.massifdb.sqlengine.transaction.DeferredReferences;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.journal.SessionJournal;
import io.massifdb.sqlengine.transaction.user.PolicyInputs;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Opens plans in the session's transaction: checks privileges, begins the statement and builds its
/// execution context. The caller decides what becomes of the rows.
public final class PlanExecutor {
  private final SessionContext session;
  private final CatalogStore catalogStore;
  private final StatementPlanner planner;
  private final RowIdSource rowIds;
  private final MemoryPool memory;
  private final Flows flows;
  private final SessionTransaction transaction;
  private final SessionView view;
  private final SessionPlans plans;
  private final InternalExecutor own;
  private final BulkLoads bulk;
  private final PolicyInputs policyInputs;
  private final PastReads past;
  private final SessionTriggers triggers;
  private final SessionJournal journal;
  private final StatementRetries retries;
  private final RepeatGuard repeats;
  private final Derived<Long> queryKibibytes;
  private final Derived<Long> operatorKibibytes;
  private boolean followed;

  public PlanExecutor(
      SessionContext session,
      CatalogStore catalogStore,
      TransactionCoordinator transactions,
      History history,
      StatementPlanner planner,
      RowIdSource rowIds,
      MemoryPool memory,
      Flows flows,
      SessionTransaction transaction,
      SessionView view,
      SessionPlans plans,
      BulkLoads bulk,
      StatementRetries retries) {
    this.retries = retries;
    this.queryKibibytes = Derived.number(session.settings(), "query_memory_limit");
    this.operatorKibibytes = Derived.number(session.settings(), "work_mem");
    this.session = session;
    this.catalogStore = catalogStore;
    this.planner = planner;
    this.rowIds = rowIds;
    this.memory = memory;
    this.flows = flows;
    this.transaction = transaction;
    this.view = view;
    this.plans = plans;
    this.own =
        new InternalExecutor(
            this,
            plans,
            transaction.status(),
            transaction.kv(),
            transaction.schema(),
            new OwnerWork(session, transaction.deferred().references()));
    this.journal = new SessionJournal(transaction.status(), transaction.kv(), transaction.schema());
    this.policyInputs =
        new PolicyInputs(transaction.status(), transaction.kv(), transaction.schema(), history);
    transaction.status().onEnd(_ -> policyInputs.clear());
    this.past = new PastReads(session, transaction, transactions, catalogStore, history, this);
    plans.resolvePastBy(past);
    this.bulk = bulk;
    this.repeats = new RepeatGuard(session, transaction.status(), transaction.schema());
    this.triggers =
        new SessionTriggers(
            session,
            transaction.kv(),
            transaction.schema(),
            transaction.locks(),
            transaction.deferred().references(),
            this);
  }

  public SessionPlans plans() {
    return plans;
  }

  public PastReads past() {
    return past;
  }

  public StatementRetries retries() {
    return retries;
  }

  public RepeatGuard repeats() {
    return repeats;
  }

  public InternalExecutor internal() {
    return own;
  }

  public RunningStatement statement() {
    return session.statement();
  }

  public TableUsage usage() {
    return session.usage().tables();
  }

  public SessionJournal journal() {
    return journal;
  }

  public SessionTriggers triggers() {
    return triggers;
  }

  public SessionRoutines routines() {
    return view.routines();
  }

  public SystemContext systemContext() {
    return view.systemContext();
  }

  public RowSpool spool(List<SqlType> types) {
    return new RowSpool(types, context(null, evaluation(List.of()), null, false).workspace());
  }

  /// Returns a spool that holds the rows.
  public RowSpool spool(List<SqlType> types, List<@Nullable Object[]> rows) {
    RowSpool spool = spool(types);
    try {
      for (int from = 0; from < rows.size(); from += Batch.CAPACITY) {
        int count = Math.min(Batch.CAPACITY, rows.size() - from);
        Vector[] columns = Batch.vectors(types, count);
        for (@Nullable Object[] row : rows.subList(from, from + count)) {
          for (int i = 0; i < columns.length; i++) {
            columns[i].append(row[i]);
          }
        }
        spool.append(new Batch(count, columns));
      }
      return spool;
    } catch (RuntimeException e) {
      spool.close();
      throw e;
    }
  }

  public BulkLoads bulk() {
    return bulk;
  }

  public EvaluationContext evaluation(List<@Nullable Object> parameters) {
    return view.evaluation(parameters);
  }

  public MemoryBudget memoryBudget() {
    long query = queryKibibytes.get() << 10;
    long operator = operatorKibibytes.get() << 10;
    // An operator must spill to disk before it, or a few like it, reach the query's limit.
    return new MemoryBudget(Math.min(operator, query / 4), query, memory);
  }

  /// Throws 42501 unless the user has the privileges that the plan needs.
  public void requireRights(PlannedStatement plan) {
    requireRights(plan.accesses());
  }

  public void requireRights(List<Access> accesses) {
    CatalogSnapshot catalog = transaction.schema().catalog();
    CatalogSnapshot now = transaction.kv().readsPast() ? catalogStore.latest() : catalog;
    Rights rights = session.user().rights();
    AccessCheck.requireOwnTemporary(
        accesses, catalog, session.searchPath().temporarySchema(), rights);
    if (Each.any(accesses, Access.OnPolicies.class::isInstance)
        && session.settings().get("row_security").equals("off")) {
      AccessCheck.requireAllRows(accesses);
    }
    AccessCheck.require(accesses, catalog, now, rights);
    if (session.user().isUnasked()) {
      session.user().foreignCode().requireNoneIn(accesses);
    }
    if (transaction.kv().readsChosenPast()) {
      Objects.requireNonNullElse(past.policyInputs(), policyInputs)
          .requireUnchanged(accesses, rights);
    }
    for (int i = 0; i < accesses.size(); i++) {
      if (accesses.get(i) instanceof Access.InPast(var reader, List<Access> then)) {
        var _ =
            past.during(
                reader,
                () -> {
                  requireRights(then);
                  return reader;
                });
      }
    }
  }

  public void requireWritable(PlannedStatement plan) {
    repeats.admit(plan);
    // A routine's writes are refused when it attempts them.
    if (!plan.readOnly()
        && transaction.characteristics().isReadOnly()
        && (!plan.plan().isReadOnly() || plan.accesses().contains(new Access.LargeObjectWrite()))) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          plan.plan().isReadOnly()
              ? "cannot write large objects in a read-only transaction"
              : "cannot execute " + tagOf(plan.plan()) + " in a read-only transaction");
    }
  }

  /// Refuses a change of a published table whose rows a subscriber could not find.
  public void requireReplicaIdentities(PlannedStatement plan) {
    for (int i = 0; i < plan.accesses().size(); i++) {
      if (plan.accesses().get(i) instanceof Access.WithoutIdentity(long tableId, var action)) {
        CatalogSnapshot catalog = transaction.schema().catalog();
        catalog.table(tableId).ifPresent(it -> ReplicaIdentity.require(action, it, catalog));
      }
    }
  }

  public static String tagOf(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.PartitionedWrite write -> tagOf(write.statement());
      case PhysicalPlan.Insert _ -> "INSERT";
      case PhysicalPlan.Update _ -> "UPDATE";
      case PhysicalPlan.Delete _ -> "DELETE";
      default -> "SELECT FOR UPDATE";
    };
  }

  public ResultCursor open(PlannedStatement plan, EvaluationContext evaluation) {
    return open(plan, evaluation, false);
  }

  /// @param guards whether the reads are validated at commit at every isolation level
  public ResultCursor open(PlannedStatement plan, EvaluationContext evaluation, boolean guards) {
    if (plan.plan() instanceof PhysicalPlan.Insert insert
        && !(insert.input() instanceof PhysicalPlan.Values)) {
      InsertSink sink =
          new InsertSink(bulk, plan, InsertSink.Input.QUERY, () -> begin(plan, evaluation, guards));
      return Executor.execute(insert, sink.forRows(0)).endingWith(sink);
    }
    return Executor.execute(plan.plan(), begin(plan, evaluation, guards));
  }

  /// Returns the sink for batches of parameters of an INSERT.
  InsertSink sink(PlannedStatement plan, InsertSink.Input input) {
    return new InsertSink(bulk, plan, input, () -> begin(plan, evaluation(List.of()), false));
  }

  /// Opens a statement of a routine.
  ///
  /// @param rows the row sets that it can read by name
  /// @param ownView false to see what the running statement sees
  public ResultCursor openNested(
      PlannedStatement plan,
      EvaluationContext evaluation,
      Map<String, RowSpool> rows,
      boolean ownView) {
    // A stable routine sees the earlier batches of a COPY, and must find their index entries.
    transaction.kv().open().writes().releaseHeld();
    if (ownView || transaction.schema().areNewerThanStatement(plan.tables())) {
      beginStatement(plan);
    } else {
      transaction.locks().require(plan);
    }
    return Executor.execute(plan.plan(), context(plan, evaluation, null, false), rows);
  }

  /// Opens one INSERT that stands for many runs of the plan. It does not wait for the locks of
  /// keys.
  public ResultCursor openTogether(
      PlannedStatement plan, PhysicalPlan.Insert all, boolean checksLate) {
    ExecutionContext context = begin(plan, evaluation(List.of()), false).withoutParts();
    DirectWrites writes = new DirectWrites(transaction.kv().open(), checksLate, WaitPolicy.NO_WAIT);
    return Executor.execute(all, context.withData(context.data().withWrites(writes)));
  }

  /// Runs a statement. If anything but the commit may follow it, it leaves no checks to that.
  public void whileFollowed(boolean byOthers, Runnable statement) {
    followed = byOthers;
    try {
      statement.run();
    } finally {
      followed = false;
    }
  }

  /// Begins a statement that enforces a constraint.
  ExecutionContext beginGuarding(PlannedStatement plan, List<@Nullable Object> parameters) {
    return begin(plan, evaluation(parameters), true);
  }

  private ExecutionContext begin(
      PlannedStatement plan, EvaluationContext evaluation, boolean guards) {
    beginStatement(plan);
    return context(plan, evaluation, null, guards);
  }

  public Transaction beginStatement(PlannedStatement plan) {
    transaction.schema().noteUse(plan.tables());
    triggers.statementBegins(plan.locks().tables());
    transaction.locks().require(plan);
    requireReplicaIdentities(plan);
    Transaction open = transaction.kv().open();
    open.statements().begin();
    if (!(plan.plan() instanceof PhysicalPlan.Mutation
        || plan.plan() instanceof PhysicalPlan.WithSteps)) {
      open.statements().locksExplicitly();
    }
    transaction.kv().applyLockTimeout();
    return open;
  }

  private ExecutionContext context(
      @Nullable PlannedStatement plan,
      EvaluationContext evaluation,
      @Nullable PlanProfile profile,
      boolean guards) {
    boolean alone =
        transaction.status().isImplicit() && !followed && !transaction.status().isNested();
    Transaction open = transaction.kv().open();
    return new ExecutionContext(
        new DataAccess(
            new DirectReads(open, guards, flows),
            open.checks(),
            new DirectWrites(open, alone),
            usage(),
            journal,
            transaction.deferred().rowMoves()),
        evaluation,
        memoryBudget(),
        session.usage().spill(),
        rowIds,
        planner.systemTables(),
        view::systemContext,
        profile,
        new ReferenceEvents(triggers),
        plan == null ? EvaluationOrder.BATCHES : plan.order(),
        plan == null ? PartitionAccess.LOCKED : plans.partitionsOf(plan),
        plan == null ? PlanParts.NONE : plan.partsForRun());
  }

  /// Runs the checks and actions of keys and the AFTER triggers once a statement has written its
  /// rows.
  public void runKeyActionsAndTriggers(ReferenceEvents events) {
    if (!events.isEmpty()) {
      try (StatementTriggers queued = events.takeTriggers()) {
        new ReferentialActions(
                own,
                transaction.kv(),
                transaction.schema(),
                transaction.locks(),
                transaction.deferred().references(),
                queued)
            .run(events);
        DeferredReferences deferred = transaction.deferred().references();
        queued.fire(it -> deferred.isDeferred(it.oid(), it.timing()), deferred.triggers());
      }
    }
  }

  public void forEachBatch(
      PlannedStatement plan, Consumer<Batch> sink, BooleanSupplier canUndo, Runnable undo) {
    requireRights(plan);
    requireWritable(plan);
    try (ResultCursor cursor =
        retries.drained(() -> open(plan, evaluation(List.of())), sink, canUndo, undo)) {
      runKeyActionsAndTriggers(cursor.references());
    }
  }

  /// The one value of a query that reads no table, computed within the running statement.
  public @Nullable Object compute(PlannedStatement plan, List<@Nullable Object> parameters) {
    try (ResultCursor cursor =
        Executor.execute(plan.plan(), context(plan, evaluation(parameters), null, false))) {
      return Objects.requireNonNull(cursor.next()).get(0, 0);
    }
  }

  /// The one value of a call that a client makes outside of a query.
  public @Nullable Object call(
      String sql, List<@Nullable SqlType> types, List<@Nullable Object> parameters) {
    transaction.status().ensure();
    PlannedStatement plan = plans.of(sql, types);
    requireRights(plan);
    try (ResultCursor cursor = open(plan, evaluation(parameters))) {
      Batch batch = cursor.next();
      return batch == null ? null : batch.get(0, 0);
    }
  }

  /// Runs a plan to its end inside the session's transaction, without output. The profile also
  /// counts the requests of `atEnd`.
  ///
  /// @param restart tells the consumer of the rows that they will come again
  public void runProfiled(
      PlannedStatement plan,
      Arguments arguments,
      PlanProfile profile,
      Consumer<Batch> rows,
      Runnable restart,
      Runnable atEnd) {
    requireRights(plan);
    requireWritable(plan);
    Transaction open = beginStatement(plan);
    ExecutionContext context = context(plan, evaluation(arguments.values()), profile, false);
    open.observe(profile::add);
    try {
      try (ResultCursor cursor =
          retries.drained(
              () -> Executor.execute(plan.plan(), context), rows, () -> true, restart)) {
        runKeyActionsAndTriggers(cursor.references());
      }
      atEnd.run();
    } finally {
      open.observe(null);
    }
  }
}
