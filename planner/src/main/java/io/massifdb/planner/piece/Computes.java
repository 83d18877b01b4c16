package io.massifdb.planner.piece;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import java.util.List;

/// Builds projections, and merges them into the read below if it can compute them.
public final class Computes {
  private Computes() {}

  public static PhysicalPlan create(
      List<OutputColumn> columns, PhysicalPlan input, List<Expression> projections) {
    return switch (input) {
      case IndexScan scan when scan.projections().isEmpty() -> merged(columns, scan, projections);
      case PointGet get when get.projections().isEmpty() && !projections.isEmpty() ->
          new PointGet(
              columns,
              get.tableName(),
              get.index(),
              get.sources(),
              get.spans(),
              get.filter(),
              projections,
              get.locking());
      case Compute compute when compute.projections() == null ->
          new Compute(columns, compute.input(), compute.filter(), projections);
      default -> new Compute(columns, input, null, projections);
    };
  }

  /// Has the ranges compute the projections, if they can and if that repeats none of the scan's.
  static PhysicalPlan merged(
      List<OutputColumn> columns, IndexScan scan, List<Expression> projections) {
    List<Expression> own = scan.projections();
    if (!Each.all(projections, ExpressionTree::isPushable)
        || Each.any(projections, Evaluator::callsMutableRoutine)
        || !Each.all(
            own, it -> it instanceof Expression.Column || it instanceof Expression.Constant)) {
      return new Compute(columns, scan, null, projections);
    }
    return scan.projecting(
        columns,
        own.isEmpty()
            ? projections
            : Each.map(projections, it -> ExpressionTree.substitute(it, own)));
  }
}
