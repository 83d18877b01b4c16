package io.massifdb.planner.translate;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.algebra.Failures;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.join.LookupPaths;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.util.ImmutableBitSet;

/// Finds the left joins that cannot change the result, because no row has a second partner.
final class JoinRemoval {
  private JoinRemoval() {}

  /// The caller has checked that no column of the right side is needed.
  ///
  /// @param on the conditions of the join
  /// @param leftWidth the number of columns of the left side
  static boolean isRedundant(RelNode right, List<Expression> on, int leftWidth) {
    ImmutableBitSet.Builder given = ImmutableBitSet.builder();
    for (Expression conjunct : on) {
      if (conjunct instanceof Expression.Call call
          && call.function().name().equals("=")
          && call.arguments().size() == 2) {
        for (List<Expression> sides : List.of(call.arguments(), call.arguments().reversed())) {
          if (LookupPaths.bare(sides.getFirst()) instanceof Column column
              && column.index() >= leftWidth
              && ExpressionTree.columns(sides.getLast()).tailSet(leftWidth).isEmpty()
              && EqualValues.shareEquality(sides.getLast().type(), column.type())
              && KeyCodec.isSupported(column.type())) {
            given.set(column.index() - leftWidth);
          }
        }
      }
    }
    RelMetadataQuery metadata = right.getCluster().getMetadataQuery();
    return Boolean.TRUE.equals(
            metadata.areColumnsUnique(right, given.build(), /* ignoreNulls= */ true))
        && !Each.any(on, ExpressionTree::isVolatile)
        && !Volatility.isVolatile(right)
        && !Trees.locks(right)
        // The aggregate of a scalar sub-query has one row, or raises an error.
        && !Failures.mayFail(right);
  }
}
