package io.massifdb.planner.piece;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.index.IndexOrder;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.Limit;
import io.massifdb.planner.plan.PhysicalPlan.Sort;
import io.massifdb.planner.plan.PhysicalPlan.TopN;
import io.massifdb.planner.plan.SortKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// ORDER BY, LIMIT and OFFSET in the cheapest form: an index read already in the right order needs
/// no sort, and a limit without a sort goes into the read.
public final class SortPlans {
  private SortPlans() {}

  /// @param presorted the number of leading keys by which the input is already sorted
  public static PhysicalPlan create(
      PhysicalPlan input,
      List<SortKey> keys,
      int presorted,
      @Nullable Expression limit,
      @Nullable Expression offset) {
    PhysicalPlan ordered =
        input instanceof IndexScan scan
            ? ordered(scan, keys)
            : RowOrders.has(input, keys) && !RowOrders.isNearlyOrdered(input) ? input : null;
    if (ordered != null || keys.isEmpty()) {
      return limited(ordered == null ? input : ordered, limit, offset);
    }
    if (presorted > 0) {
      return limited(new Sort(input, keys, keys.subList(0, presorted)), limit, offset);
    }
    if (limit != null) {
      return new TopN(input, keys, limit, offset);
    }
    PhysicalPlan sorted = new Sort(input, keys);
    return offset == null ? sorted : new Limit(sorted, null, offset);
  }

  private static PhysicalPlan limited(
      PhysicalPlan input, @Nullable Expression limit, @Nullable Expression offset) {
    if (limit == null && offset == null) {
      return input;
    }
    if (limit != null
        && input instanceof IndexScan scan
        && scan.limit() == null
        && (offset == null || ExpressionTree.areConstants(List.of(limit, offset)))) {
      IndexScan some = scan.with(FirstRows.withSkipped(limit, offset), scan.reverse());
      return offset == null ? some : new Limit(some, limit, offset);
    }
    return new Limit(input, limit, offset);
  }

  /// The scan in the order of the keys, null when the index has another order.
  static @Nullable IndexScan ordered(IndexScan scan, List<SortKey> keys) {
    List<SortKey> ofTable =
        Each.map(
            keys,
            key -> new SortKey(ordinal(scan, key.column()), key.descending(), key.nullsFirst()));
    IndexOrder order =
        IndexOrder.of(scan.index(), scan.spans(), ofTable, _ -> !scan.index().primary());
    if (order.keys() < keys.size() || scan.limit() != null) {
      return null;
    }
    boolean reverse = order.backward();
    return keys.isEmpty() || reverse == scan.reverse() ? scan : scan.with(null, reverse);
  }

  /// The column of the table that an output column shows; -1 when it is computed.
  private static int ordinal(IndexScan scan, int output) {
    int wanted = output;
    if (!scan.projections().isEmpty()) {
      if (!(scan.projections().get(output) instanceof Column column)) {
        return -1;
      }
      wanted = column.index();
    }
    return switch (scan.sources().get(wanted)) {
      case Source.KeyPart part -> scan.index().keyOrdinals().get(part.index());
      case Source.ValuePart part -> scan.index().valueOrdinals().get(part.index());
    };
  }
}
