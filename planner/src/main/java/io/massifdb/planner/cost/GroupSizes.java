package io.massifdb.planner.cost;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Call;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.plan.ExpressionTree;
import java.util.function.IntPredicate;

/// Estimates the conditions of HAVING. The sizes of groups are taken to be distributed
/// geometrically, so `count(*) > 1` keeps most groups of twenty rows and few of nearly unique keys.
///
/// @param mean the rows of a group
/// @param countsRows tells the columns that hold `count(*)`
public record GroupSizes(double mean, IntPredicate countsRows) {
  /// The mean is kept above 1, because a sample cannot prove that there are no duplicates.
  private static final double MEAN_MIN = 1.001;

  /// A lower bound, because skewed data has far more large groups than the distribution predicts.
  private static final double SHARE_MIN = 0.001;

  public double share(Expression condition) {
    if (condition instanceof Call call
        && (call.function().name().equals(">") || call.function().name().equals(">="))
        && call.arguments().getFirst() instanceof Column column
        && countsRows.test(column.index())
        && !ExpressionTree.hasColumns(call.arguments().getLast())) {
      double bound = Peeking.count(call.arguments().getLast(), mean);
      double exceeded = Math.max(0, call.function().name().equals(">") ? bound : bound - 1);
      return Math.max(SHARE_MIN, Math.pow(1 - 1 / Math.max(MEAN_MIN, mean), exceeded));
    }
    return Selectivity.withoutStatistics(condition);
  }
}
