package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Gate;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.rule.RewriteRule;
import java.util.function.ToDoubleFunction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.jspecify.annotations.Nullable;

/// Turns a correlated subquery into a join if [Decorrelation] knows its form. Any other runs once
/// per outer row, which is always correct. That includes subqueries that are volatile, are behind a
/// [Gate], or lock rows; run for all outer rows at once, the last kind would lock rows that no
/// outer row needs.
public final class DecorrelateRule extends RewriteRule<LogicalCorrelate> {
  private final ToDoubleFunction<RelNode> costs;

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
