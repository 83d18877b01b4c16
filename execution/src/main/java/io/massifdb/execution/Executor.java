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

  /// Makes the plan ready; the work starts with the first batch that is asked for.
  public static ResultCursor execute(PhysicalPlan plan, ExecutionContext context) {
    return execute(plan, new OperatorFactory(context), context);
  }

  /// Runs a plan that reads the keys as stored rows of that name. The caller still holds them.
  public static ResultCursor execute(
      PhysicalPlan plan, ExecutionContext context, String name, KeyEvents keys) {
    return execute(plan, context, name, keys.spooled());
  }

  /// Runs a plan that reads the rows as stored rows of that name. The caller still holds them.
  public static ResultCursor execute(
      PhysicalPlan plan, ExecutionContext context, String name, RowSpool rows) {
    OperatorFactory factory = new OperatorFactory(context);
    factory.stored(name).set(rows);
    return execute(plan, factory, context);
  }

  /// Whether a query over the rows finds any. It runs inside the statement of the context, whose
  /// queued triggers, key events and bulk load a [ResultCursor] would end when it closes.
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

  /// Runs a plan that reads these rows by their names. The caller still holds them.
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
