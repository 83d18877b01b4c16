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

/// A relation with its correlated conditions taken out. For any outer row, the rows of `node` that
/// meet `conditions` are the original rows. The original columns come first, followed by those that
/// the conditions need.
record Uncorrelated(RelNode node, List<RexNode> conditions) {
  /// @param left begins with the columns of the outer row
  LogicalJoin joinedTo(RelNode left, JoinRelType type, CorrelationId outer) {
    RexNode all = RexUtil.composeConjunction(left.getCluster().getRexBuilder(), conditions);
    return LogicalJoin.create(left, node, List.of(), behind(left, all, outer), Set.of(), type);
  }

  /// Rewrites an expression of a subquery for rows in which the subquery's columns follow those of
  /// `left`.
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
