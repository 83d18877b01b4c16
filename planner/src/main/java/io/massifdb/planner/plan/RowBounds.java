package io.massifdb.planner.plan;

import io.massifdb.expression.tree.Expression;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Guaranteed bounds on the rows that a plan delivers, independent of estimates.
public final class RowBounds {
  private RowBounds() {}

  public static boolean isAtMostOne(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.PointGet get ->
          IntStream.range(0, get.index().keyColumns().size()).allMatch(get.spans()::isFixed);
      case PhysicalPlan.IndexScan scan -> isOne(scan.limit());
      case PhysicalPlan.Values values -> values.rows().size() <= 1;
      case PhysicalPlan.Aggregate aggregate ->
          aggregate.groups().isEmpty() && aggregate.groupSets().size() == 1;
      case PhysicalPlan.Compute compute -> isAtMostOne(compute.input());
      case PhysicalPlan.Limit limit ->
          (isOne(limit.limit()) && limit.ties().isEmpty()) || isAtMostOne(limit.input());
      case PhysicalPlan.TopN top -> isOne(top.limit());
      case PhysicalPlan.LookupJoin join ->
          join.entries().index().unique()
              && join.keys().size() == join.entries().index().keyColumns().size()
              && isAtMostOne(join.input());
      default -> false;
    };
  }

  private static boolean isOne(@Nullable Expression limit) {
    return limit instanceof Expression.Constant(Long count, _) && count == 1;
  }
}
