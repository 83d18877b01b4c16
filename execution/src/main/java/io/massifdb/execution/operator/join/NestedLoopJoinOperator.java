package io.massifdb.execution.operator.join;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.NestedLoopJoin;

/// Tries every pair of rows.
public final class NestedLoopJoinOperator extends PairingOperator {
  private final NestedLoopJoin plan;
  private int rightRows;

  public NestedLoopJoinOperator(
      NestedLoopJoin plan, Operator left, Operator right, ExecutionContext context) {
    super(
        plan.kind(),
        left,
        plan.left().types(),
        right,
        plan.right().types(),
        plan.condition(),
        context.isRowByRow(plan),
        context);
    this.plan = plan;
  }

  /// A side without tables costs nothing, and may check the arguments of a TABLESAMPLE.
  @Override
  boolean mayDeferRight() {
    return plan.right().usesTables();
  }

  @Override
  void prepareRight(RowStore rows) {
    rightRows = rows.size();
  }

  @Override
  void prepareLeft(Batch batch) {}

  @Override
  int nextCandidate(int leftIndex, int last) {
    return last + 1 < rightRows ? last + 1 : -1;
  }
}
