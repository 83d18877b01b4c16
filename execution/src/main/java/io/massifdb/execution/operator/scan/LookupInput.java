package io.massifdb.execution.operator.scan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.program.RowKeyProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OlderNodes;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads the input of a [LookupJoin] so that the rows to be looked up are returned with it, if one
/// node is the leaseholder of both.
public final class LookupInput {
  /// A scan visits ranges one after another, while reads by key go to all at once. With this few
  /// keys the scan takes no more round trips than fetching the timestamp, the entries and the rows
  /// separately.
  private static final int KEYS_MAX = 3;

  private static final PlanParts.Kind<LookupJoin, Optional<Input>> INPUT =
      new PlanParts.Kind<>(plan -> Optional.ofNullable(input(plan)));

  @SuppressWarnings("ArrayRecordComponent")
  private record Input(IndexScan scan, byte[] rowKeys) {}

  private LookupInput() {}

  /// Null when the input is no plain read of an index, or does not have the keys as columns.
  public static @Nullable Operator of(
      LookupJoin plan, DataAccess data, EvaluationContext context, PlanParts parts) {
    Input input = parts.get(INPUT, plan).orElse(null);
    return input == null
        ? null
        : ScanOperator.forRows(input.scan, input.rowKeys, data, context, parts);
  }

  private static @Nullable Input input(LookupJoin plan) {
    IndexScan input =
        switch (plan.input()) {
          case IndexScan scan -> scan;
          case PointGet get -> asScan(get);
          default -> null;
        };
    if (input == null || !input.locking().equals(Locking.NONE) || !RowFetcher.serves(plan)) {
      return null;
    }
    List<Integer> places = new ArrayList<>(plan.keys().size());
    for (Expression key : plan.keys()) {
      if (!(key instanceof Expression.Column column)) {
        return null;
      }
      places.add(column.index());
    }
    IndexLayout index = plan.entries().index();
    RowKeyProgram rowKeys =
        new RowKeyProgram(
            input.types(), index.storageId(), index.indexId(), index.keyColumns(), places);
    return new Input(input, rowKeys.encode());
  }

  private static @Nullable IndexScan asScan(PointGet get) {
    Expression filter = get.filter();
    boolean fits =
        !get.index().primary()
            && hasFewKeys(get.spans())
            && (filter == null
                || (ExpressionTree.isPushable(filter) && OlderNodes.isAlwaysSendable(filter)))
            && get.projections().stream().allMatch(OlderNodes::isAlwaysSendable)
            && get.projections().stream().allMatch(ExpressionTree::isPushable);
    return fits
        ? new IndexScan(
            get.columns(),
            get.tableName(),
            get.index(),
            get.sources(),
            get.spans(),
            filter,
            get.projections(),
            null,
            false,
            get.locking())
        : null;
  }

  private static boolean hasFewKeys(SpanTemplate template) {
    long keys = 0;
    for (List<ColumnSpan> branch : template.branches()) {
      long combinations = 1;
      for (ColumnSpan column : branch) {
        if (!(column instanceof ColumnSpan.Points points)) {
          return false;
        }
        combinations = Math.min(combinations * points.values().size(), KEYS_MAX + 1);
      }
      keys += combinations;
    }
    return keys <= KEYS_MAX;
  }
}
