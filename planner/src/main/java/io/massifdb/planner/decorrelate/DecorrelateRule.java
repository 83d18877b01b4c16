package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Gate;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.rule.RewriteRule;
import java.util.function.ToDoubleFunction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.jspecify.annotations.Nullable;

/// A correlated sub-query becomes a join where [Decorrelation] knows its form. Any other is run for
/// each outer row, which is always right. So is one that is volatile or behind a [Gate], and one
/// that locks: run for all outer rows at once, it would lock rows that none wants.
public final class DecorrelateRule extends RewriteRule<LogicalCorrelate> {
  private final ToDoubleFunction<RelNode> costs;

  /// @param costs gives the total cost of the best plan for a tree
  public DecorrelateRule(ToDoubleFunction<RelNode> costs) {
    super(LogicalCorrelate.class, correlate -> mayRunOnce(correlate.getRight()));
    this.costs = costs;
  }

  private static boolean mayRunOnce(RelNode right) {
    return !(right.stripped() instanceof Gate)
        && !Trees.locks(right)
        && !Volatility.isVolatile(right);
  }

  @Override
  protected @Nullable RelNode rewrite(LogicalCorrelate correlate) {
    return new Decorrelation(correlate, costs).joined();
  }
}
