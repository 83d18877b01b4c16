package io.massifdb.execution.write.erasure;

import io.massifdb.catalog.layout.IndexExpression;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.Mutation;
import io.massifdb.planner.plan.PhysicalPlan.PartitionedWrite;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the scans of a DELETE whose rows nothing but their deletion needs.
public final class ErasableScans {
  private static final PlanParts.Kind<Mutation, Map<IndexScan, TableLayout>> OF_PLAN =
      new PlanParts.Kind<>(ErasableScans::find);

  private ErasableScans() {}

  /// Returns the table that each such scan deletes from. The scans are compared by identity.
  public static Map<IndexScan, TableLayout> of(Mutation plan, PlanParts parts) {
    Mutation statement = plan instanceof PartitionedWrite routed ? routed.statement() : plan;
    return statement instanceof Delete delete && delete.returning() == null && isPlain(delete)
        ? parts.get(OF_PLAN, plan)
        : Map.of();
  }

  @SuppressWarnings("IdentityHashMapUsage")
  private static Map<IndexScan, TableLayout> find(Mutation plan) {
    Map<IndexScan, TableLayout> found = new IdentityHashMap<>(1);
    collect(plan.input(), plan, found);
    return found;
  }

  private static void collect(PhysicalPlan input, Mutation plan, Map<IndexScan, TableLayout> into) {
    switch (input) {
      case PhysicalPlan.Append leaves when leaves.mergeKeys().isEmpty() && !leaves.single() ->
          leaves.inputs().forEach(leaf -> collect(leaf, plan, into));
      case PhysicalPlan.Compute it when it.filter() == null && copies(it.projections()) ->
          collect(it.input(), plan, into);
      case IndexScan scan when isWhole(scan) -> {
        Delete delete = deletionFrom(scan.index().tableId(), plan);
        if (delete != null && isPlain(delete)) {
          into.put(scan, delete.table());
        }
      }
      default -> {}
    }
  }

  private static boolean copies(@Nullable List<Expression> projections) {
    return projections == null
        || Each.all(
            projections,
            it -> it instanceof Expression.Column || it instanceof Expression.Constant);
  }

  /// Whether the scan locks all its rows in the order of their keys, and waits for each.
  private static boolean isWhole(IndexScan scan) {
    return scan.index().primary()
        && scan.limit() == null
        && !scan.reverse()
        && scan.locking().locks()
        && scan.locking().waitPolicy() == WaitPolicy.WAIT;
  }

  private static @Nullable Delete deletionFrom(long tableId, Mutation plan) {
    if (plan instanceof PartitionedWrite routed) {
      Integer leaf = routed.leaves().get(tableId);
      return leaf == null ? null : routed.targets().get(leaf).delete();
    }
    return plan instanceof Delete delete && delete.table().tableId() == tableId ? delete : null;
  }

  /// The stored columns must also be enough to find a row's index entries.
  private static boolean isPlain(Delete delete) {
    return delete.duties().isEmpty()
        && delete.referenced().isEmpty()
        && !Each.any(delete.table().expressions(), IndexExpression::inOldRows);
  }
}
