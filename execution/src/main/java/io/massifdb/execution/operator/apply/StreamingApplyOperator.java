package io.massifdb.execution.operator.apply;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.SingleRows;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan;
import org.jspecify.annotations.Nullable;

/// An inner or left correlated join whose right plan works row by row. Unlike [ApplyOperator], it
/// passes each right row on before the next is computed, and it keeps no results.
public final class StreamingApplyOperator implements Operator {
  private final PhysicalPlan.Apply plan;
  private final Operator left;
  private final Operator right;
  private final OuterRow outer;
  private final BatchBuilder joined;

  /// The row for which the right plan is open.
  private @Nullable Batch row;

  public StreamingApplyOperator(
      PhysicalPlan.Apply plan, Operator left, Operator right, OuterRow outer) {
    this.plan = plan;
    this.left = new SingleRows(left);
    this.right = new SingleRows(right);
    this.outer = outer;
    this.joined = new BatchBuilder(plan.types());
  }

  @Override
  public void open() {
    row = null;
    left.open();
  }

  @Override
  public @Nullable Batch next() {
    while (joined.size() == 0) {
      outer.checkCancelled();
      boolean isFirst = row == null;
      Batch current = row == null ? left.next() : row;
      if (current == null) {
        return null;
      }
      if (isFirst) {
        row = current;
        outer.moveTo(current, 0);
        right.open();
      }
      Batch found = right.next();
      if (found != null) {
        joined.append(current.columns(), 0, found.columns(), 0);
        continue;
      }
      right.close();
      row = null;
      if (isFirst && plan.kind() == JoinKind.LEFT) {
        joined.append(current.columns(), 0, Batch.vectors(plan.right().types(), 0), -1);
      }
    }
    return joined.take();
  }

  @Override
  public void close() {
    row = null;
    try (left) {
      right.close();
    }
  }
}
