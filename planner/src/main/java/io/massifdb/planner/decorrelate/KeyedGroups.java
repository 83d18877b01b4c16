package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Computes an aggregation for all outer rows at once. If each correlated condition is `inner =
/// outer`, an outer row selects one value of each `inner`, so these become extra grouping keys
/// (Kim, "On optimizing an SQL-like nested query", 1982). The result lacks the row that an
/// aggregate without keys returns for empty input.
final class KeyedGroups {
  private KeyedGroups() {}

  /// Returns null if a condition has another form.
  ///
  /// @param input the input of the aggregate
  static @Nullable Uncorrelated of(Aggregate aggregate, Uncorrelated input) {
    List<RexNode> keys = new ArrayList<>();
    List<RexNode> conditions = new ArrayList<>();
    for (RexNode condition : input.conditions()) {
      int side = innerSide(condition);
      if (side < 0) {
        return null;
      }
      List<RexNode> operands = new ArrayList<>(((RexCall) condition).getOperands());
      RexNode key = operands.get(side);
      operands.set(
          side,
          new RexInputRef(aggregate.getRowType().getFieldCount() + keys.size(), key.getType()));
      keys.add(key);
      conditions.add(((RexCall) condition).clone(condition.getType(), operands));
    }
    return new Uncorrelated(grouped(aggregate, input.node(), keys), conditions);
  }

  /// The columns of the aggregate, then the further keys.
  private static RelNode grouped(Aggregate aggregate, RelNode input, List<RexNode> keys) {
    RexBuilder builder = input.getCluster().getRexBuilder();
    List<RexNode> columns = new ArrayList<>(builder.identityProjects(input.getRowType()));
    ImmutableBitSet groups =
        aggregate
            .getGroupSet()
            .union(ImmutableBitSet.range(columns.size(), columns.size() + keys.size()));
    columns.addAll(keys);
    RelNode rows = Trees.project(input, columns);
    List<AggregateCall> calls =
        aggregate.getAggCallList().stream()
            .map(call ->
                call.adaptTo(
                    rows,
                    call.getArgList(),
                    call.filterArg,
                    aggregate.hasEmptyGroup(),
                    groups.isEmpty()))
            .toList();
    RelNode grouped = LogicalAggregate.create(rows, List.of(), groups, null, calls);
    List<RexNode> results = new ArrayList<>(builder.identityProjects(grouped.getRowType()));
    Collections.rotate(results.subList(aggregate.getGroupCount(), results.size()), -keys.size());
    return Trees.project(grouped, results);
  }

  /// Which operand is `inner`; -1 for another form.
  static int innerSide(RexNode condition) {
    for (int side = 0; side < 2 && condition.isA(SqlKind.EQUALS); side++) {
      RexNode inner = ((RexCall) condition).getOperands().get(side);
      RexNode outer = ((RexCall) condition).getOperands().get(1 - side);
      if (Trees.variables(inner).isEmpty()
          && RelOptUtil.InputFinder.bits(outer).isEmpty()
          && RelTypes.equalsOneValue(inner, outer)) {
        return side;
      }
    }
    return -1;
  }
}
