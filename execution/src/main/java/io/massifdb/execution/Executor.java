package io.massifdb.execution;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.SqlException;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.Map;

/// Runs physical plans.
public final class Executor {
  private Executor() {}

  /// Prepares the plan. Work starts when the first batch is requested.
  public static ResultCursor execute(PhysicalPlan plan, ExecutionContext context) {
    return execute(plan, new OperatorFactory(context), context);
  }

  /// Runs a plan that reads `keys` as the stored rows called `name`. The caller still owns them.
  public static ResultCursor execute(
      PhysicalPlan plan, ExecutionContext context, String name, KeyEvents keys) {
    return execute(plan, context, name, keys.spooled());
  }

  /// Runs a plan that reads `rows` as the stored rows called `name`. The caller still owns them.
  public static ResultCursor execute(
      PhysicalPlan plan, ExecutionContext context, String name, RowSpool rows) {
    OperatorFactory factory = new OperatorFactory(context);
    factory.stored(name).set(rows);
    return execute(plan, factory, context);
  }

  /// Whether a query over `rows` returns any row. It uses no [ResultCursor], because closing one
  /// would end the queued triggers, key events and bulk load of the enclosing statement.
  public static boolean findsRow(
      PhysicalPlan query, ExecutionContext context, String name, RowSpool rows) {
    OperatorFactory factory = new OperatorFactory(context);
    factory.stored(name).set(rows);
    try (Operator root = factory.create(query)) {
      root.open();
      return root.next() != null;
    } catch (SqlException e) {
      throw factory.scope().deferredErrors().original(e);
    }
  }

  /// Runs a plan that reads these rows by name. The caller still owns them.
  public static ResultCursor execute(
      PhysicalPlan plan, ExecutionContext context, Map<String, RowSpool> rows) {
    OperatorFactory factory = new OperatorFactory(context);
    rows.forEach((name, spool) -> factory.stored(name).set(spool));
    return execute(plan, factory, context);
  }

  private static ResultCursor execute(
      PhysicalPlan plan, OperatorFactory factory, ExecutionContext context) {
    return new ResultCursor(
        plan, factory.create(plan), factory.changedRows(), factory.scope(), context);
  }
}
