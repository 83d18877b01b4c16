package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.execution.DataAccess;
import io.massifdb.execution.ExecutionContext;
import io.massifdb.execution.Executor;
import io.massifdb.execution.ResultCursor;
import io.massifdb.execution.TransactionAccess;
import io.massifdb.execution.trigger.StatementTriggers;
import io.massifdb.execution.write.ReferenceEvents;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.sqlengine.constraint.KeyMatch;
import io.massifdb.sqlengine.plancache.PlannedStatement;
import io.massifdb.sqlengine.plancache.SessionPlans;
import io.massifdb.sqlengine.prepared.Arguments;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.trigger.SessionTriggers;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Statements that the server runs for itself inside the session's transaction: without output, and
 * without asking what the user may do.
 */
public final class InternalExecutor {
  private final PlanExecutor executor;
  private final SessionPlans plans;
  private final SessionTransaction transaction;

  InternalExecutor(PlanExecutor executor, SessionPlans plans, SessionTransaction transaction) {
    this.executor = executor;
    this.plans = plans;
    this.transaction = transaction;
  }

  public EvaluationContext evaluation() {
    return executor.evaluation(List.of());
  }

  /** Runs a statement that serves DDL: what it reads must hold at the commit. Returns the rows. */
  public long define(String sql) {
    transaction.ensure();
    return define(sql, transaction.catalog());
  }

  /** The transaction's rows, for a check that is validated at the commit. */
  public DataAccess guardedData() {
    transaction.ensure();
    return new TransactionAccess(transaction.open(), false, true, null);
  }

  /** Under a catalog that is not the transaction's: that of a change which is half done. */
  public long define(String sql, CatalogSnapshot catalog) {
    transaction.ensure();
    try (ResultCursor cursor =
        executor.open(plans.under(catalog, sql), evaluation(), /* guards= */ true)) {
      cursor.drain();
      executor.consequences(cursor.references());
      return cursor.rowCount();
    }
  }

  /**
   * Runs a statement whose foreign keys somebody else has thought of, under a catalog that shows
   * more than the transaction's; the rows written.
   */
  public long runUnwatched(String sql, CatalogSnapshot catalog) {
    return runUnwatched(sql, Arguments.NONE, catalog);
  }

  public long runUnwatched(String sql, Arguments arguments, CatalogSnapshot catalog) {
    transaction.ensure();
    return runUnwatched(plans.under(catalog, sql, arguments.types()), arguments);
  }

  /** Runs a statement that holds a query of the user's, under his policies. */
  public long runUnwatched(String sql, Arguments arguments, CatalogSnapshot catalog, Rights user) {
    transaction.ensure();
    return runUnwatched(plans.under(catalog, sql, arguments.types(), user), arguments);
  }

  private long runUnwatched(PlannedStatement plan, Arguments arguments) {
    try (ResultCursor cursor =
        executor.open(plan, executor.evaluation(arguments.values()), /* guards= */ false)) {
      cursor.drain();
      return cursor.rowCount();
    }
  }

  /** The types of a query's columns. */
  public List<SqlType> types(String sql, CatalogSnapshot catalog) {
    return plans.under(catalog, sql).types();
  }

  /** The one value of a query that holds an expression of the user's, so privileges apply. */
  public @Nullable Object value(String sql, CatalogSnapshot catalog) {
    transaction.ensure();
    PlannedStatement plan = plans.under(catalog, sql);
    executor.requireRights(plan);
    return firstValue(plan);
  }

  /** The one value of a query of our own; null also when it finds no row. */
  public @Nullable Object ownValue(String sql) {
    transaction.ensure();
    return firstValue(plans.under(transaction.catalog(), sql));
  }

  private @Nullable Object firstValue(PlannedStatement plan) {
    try (ResultCursor cursor = executor.open(plan, evaluation(), /* guards= */ false)) {
      Batch batch = cursor.next();
      return batch == null ? null : batch.get(0, 0);
    }
  }

  public SessionTriggers triggers() {
    return executor.triggers();
  }

  /** A statement that keeps a constraint: what it reads is validated at commit in any case. */
  public ResultCursor openGuarding(String sql, KeyMatch match) {
    return open(sql, match, () -> new ReferenceEvents(triggers()));
  }

  /** The same for the action of a foreign key, whose triggers fire with those of its cause. */
  public ResultCursor openAction(String sql, KeyMatch match, StatementTriggers ofCause) {
    return open(sql, match, () -> new ReferenceEvents(triggers(), ofCause));
  }

  /**
   * The events are made once the statement has begun, or its own write would count as another's.
   */
  private ResultCursor open(String sql, KeyMatch match, Supplier<ReferenceEvents> events) {
    StoredRows stored = match.stored();
    PlannedStatement plan =
        stored == null
            ? plans.withoutPolicies(sql, match.parameterTypes())
            : plans.over(stored, sql);
    ExecutionContext context =
        executor.beginGuarding(plan, match.parameters()).withReferences(events.get());
    return stored == null
        ? Executor.execute(plan.plan(), context)
        : Executor.execute(plan.plan(), context, stored.name(), match.keys());
  }
}
