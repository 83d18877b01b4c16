package io.massifdb.planner.decorrelate;

import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;

/// A relation without its correlated conditions: for any outer row, the rows of `node` that meet
/// the `conditions` are those that it had. Its own columns come first, then what the conditions
/// need.
record Uncorrelated(RelNode node, List<RexNode> conditions) {
  /// @param left begins with the columns of the outer row
  LogicalJoin joinedTo(RelNode left, JoinRelType type, CorrelationId outer) {
    RexNode all = RexUtil.composeConjunction(left.getCluster().getRexBuilder(), conditions);
    return LogicalJoin.create(left, node, List.of(), behind(left, all, outer), Set.of(), type);
  }

  /// An expression of a sub-query, over rows in which its columns follow those of `left`.
  static RexNode behind(RelNode left, RexNode expression, CorrelationId outer) {
    return RexUtil.shift(expression, left.getRowType().getFieldCount())
        .accept(
            new RexShuttle() {
              @Override
              public RexNode visitFieldAccess(RexFieldAccess access) {
                return access.getReferenceExpr() instanceof RexCorrelVariable variable
                        && variable.id.equals(outer)
                    ? RexInputRef.of(access.getField().getIndex(), left.getRowType())
                    : super.visitFieldAccess(access);
              }
            });
  }
}
