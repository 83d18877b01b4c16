package io.massifdb.sqlfrontend.bind.scope;

import com.google.common.collect.ImmutableSet;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Replaces references to one input's columns by field positions: input references, or inside
/// sub-queries fields of one correlation variable. Other columns are left for an outer node.
final class Lowering extends ColumnRewriter {
  private final RelOptCluster cluster;
  private final Map<Column, Integer> places;
  private final Supplier<RelDataType> row;
  private final List<RelDataTypeField> fields;
  private final BitSet correlated = new BitSet();
  private @Nullable CorrelationId variable;

  Lowering(Rows input) {
    this(input, input.node().getRowType().getFieldList());
  }

  /// @param fields of the input's columns
  Lowering(Rows input, List<RelDataTypeField> fields) {
    this.cluster = input.node().getCluster();
    this.places = input.places();
    this.row = input.node()::getRowType;
    this.fields = fields;
  }

  @Override
  protected RexNode replace(RexCall node, Column.Reference reference) {
    Integer place = places.get(reference.column());
    if (!isInSubQuery()) {
      return place == null ? node : new RexInputRef(place, fields.get(place).getType());
    }
    // Allocate the variable even for an outer row's column. Otherwise Calcite's rules would mistake
    // that row's variable for this node's own.
    CorrelationId id = variable();
    if (place == null) {
      return node;
    }
    correlated.set(place);
    RexBuilder builder = cluster.getRexBuilder();
    RexNode field = builder.makeFieldAccess(builder.makeCorrel(row.get(), id), place);
    // The nodes above the reference were built for its type.
    return field.getType().equals(node.getType())
        ? field
        : builder.makeAbstractCast(node.getType(), field, false);
  }

  CorrelationId variable() {
    if (variable == null) {
      variable = cluster.createCorrel();
    }
    return variable;
  }

  /// Empty when no sub-query reads an outer row.
  ImmutableSet<CorrelationId> variables() {
    return variable == null ? ImmutableSet.of() : ImmutableSet.of(variable);
  }

  /// The fields that sub-queries read.
  ImmutableBitSet correlated() {
    return ImmutableBitSet.fromBitSet(correlated);
  }
}
