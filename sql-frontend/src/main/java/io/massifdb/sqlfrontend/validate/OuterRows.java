package io.massifdb.sqlfrontend.validate;

import io.massifdb.kvapi.admission.Work;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;

/// Replaces [OuterColumn] by columns of a correlation variable, in a tree and all its sub-queries.
final class OuterRows {
  private final RexBuilder builder;
  private final CorrelationId variable;
  private final RelDataType row;
  private ImmutableBitSet read = ImmutableBitSet.of();

  /// @param row the type of the row that the variable stands for
  OuterRows(RelOptCluster cluster, CorrelationId variable, RelDataType row) {
    this.builder = cluster.getRexBuilder();
    this.variable = variable;
    this.row = row;
  }

  /// The columns that were replaced so far.
  ImmutableBitSet read() {
    return read;
  }

  RexNode column(int index) {
    read = read.set(index);
    return builder.makeFieldAccess(builder.makeCorrel(row, variable), index);
  }

  /// Binds what a LATERAL item reads of the items on its left.
  ///
  /// @param start the position of the first column on the left
  RelNode ofLeft(RelNode lateral, int start) {
    int end = start + row.getFieldCount();
    return lateral.accept(
        new Binding() {
          @Override
          RexNode bound(RexCall call, OuterColumn column) {
            return column.isOfLeft() && column.column() >= start && column.column() < end
                ? column(column.column() - start)
                : call;
          }
        });
  }

  /// Binds what the sub-queries of an expression read of the row for which they run.
  RexNode ofRow(RexNode expression, int depth) {
    return expression.accept(
        new Binding() {
          @Override
          RexNode bound(RexCall call, OuterColumn column) {
            return !column.isOfLeft() && column.depth() == depth ? column(column.column()) : call;
          }
        }.expressions);
  }

  private abstract static class Binding extends RelHomogeneousShuttle {
    final RexShuttle expressions =
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            return call.getOperator() instanceof OuterColumn column
                ? bound(call, column)
                : super.visitCall(call);
          }

          @Override
          public RexNode visitSubQuery(RexSubQuery subQuery) {
            RelNode rel = subQuery.rel.accept(Binding.this);
            return ((RexSubQuery) super.visitSubQuery(subQuery)).clone(rel);
          }
        };

    abstract RexNode bound(RexCall call, OuterColumn column);

    @Override
    public RelNode visit(RelNode other) {
      Work.checkpoint();
      return super.visit(other).accept(expressions);
    }
  }
}
