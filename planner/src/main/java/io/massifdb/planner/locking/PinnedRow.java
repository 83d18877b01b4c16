package io.massifdb.planner.locking;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Gate;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.jspecify.annotations.Nullable;

/// Columns of a candidate row that its retest reads as an outer row. They are followed by one more
/// field, which tells whether a locked row exists.
///
/// @param columns their indexes in the candidate
/// @param scan the scan whose row is locked and replaced by its newest version; null if the values
///   are kept
/// @param optional whether an outer join can do without that row
public record PinnedRow(
    RexCorrelVariable row, List<Integer> columns, @Nullable LockingScan scan, boolean optional) {
  /// Pins all columns of the node.
  static PinnedRow of(RelNode node, @Nullable LockingScan scan, boolean optional) {
    RelOptCluster cluster = node.getCluster();
    RexBuilder builder = cluster.getRexBuilder();
    RelDataTypeFactory.Builder type = cluster.getTypeFactory().builder();
    node.getRowType().getFieldList().forEach(it -> type.add("field" + it.getIndex(), it.getType()));
    type.add("present", builder.makeLiteral(true).getType());
    return new PinnedRow(
        (RexCorrelVariable) builder.makeCorrel(type.build(), cluster.createCorrel()),
        IntStream.range(0, node.getRowType().getFieldCount()).boxed().toList(),
        scan,
        optional);
  }

  public int id() {
    return row.id.getId();
  }

  PinnedRow moved(IntUnaryOperator places) {
    return new PinnedRow(row, Each.map(columns, places::applyAsInt), scan, optional);
  }

  /// Returns a relation with just the pinned row, to replace the node.
  RelNode inPlaceOf(RelNode node) {
    RexBuilder builder = node.getCluster().getRexBuilder();
    RelNode one = LogicalValues.createOneRow(node.getCluster());
    return Trees.project(
        optional ? new Gate(one, builder.makeFieldAccess(row, columns.size())) : one,
        IntStream.range(0, columns.size()).mapToObj(i -> builder.makeFieldAccess(row, i)).toList());
  }
}
