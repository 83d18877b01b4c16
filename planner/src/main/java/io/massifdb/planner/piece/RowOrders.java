package io.massifdb.planner.piece;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.MergeJoin;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.planner.plan.SortKey;
import java.util.ArrayList;
import java.util.List;

/// The order in which a plan delivers its rows, as far as it is known without sorting them.
public final class RowOrders {
  private RowOrders() {}

  public static boolean has(PhysicalPlan plan, List<SortKey> keys) {
    return switch (plan) {
      case IndexScan scan -> scan.equals(SortPlans.ordered(scan, keys));
      case Sort sort ->
          keys.size() <= sort.keys().size() && keys.equals(sort.keys().subList(0, keys.size()));
      case PhysicalPlan.Gather(Sort sort) -> has(sort, keys);
      case Compute compute -> computed(compute, keys);
      case PhysicalPlan.Limit limit -> has(limit.input(), keys);
      case MergeJoin join ->
          keys.stream().allMatch(key -> key.column() < join.left().columns().size())
              && has(join.left(), keys);
      default -> false;
    };
  }

  private static boolean computed(Compute compute, List<SortKey> keys) {
    if (compute.projections() == null) {
      return has(compute.input(), keys);
    }
    List<SortKey> below = new ArrayList<>();
    for (SortKey key : keys) {
      if (!(compute.projections().get(key.column()) instanceof Column column)) {
        return false;
      }
      below.add(new SortKey(column.index(), key.descending(), key.nullsFirst()));
    }
    return has(compute.input(), below);
  }

  /// Whether the plan passes on rows of a vector index without having sorted them all.
  public static boolean isNearlyOrdered(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.VectorScan
        || (!(plan instanceof PhysicalPlan.TopN)
            && Each.any(plan.children(), RowOrders::isNearlyOrdered));
  }
}
