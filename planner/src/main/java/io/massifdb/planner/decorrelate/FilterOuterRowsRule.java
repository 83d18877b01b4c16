package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.rule.RewriteRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexNode;

/// Moves the conditions over the outer rows of a correlation below it, as those in the WHERE of a
/// query with LATERAL. [DecorrelateRule] then knows for how few rows the sub-query would run.
///
/// Only sub-queries with a limit need this. The others become joins, which get their conditions
/// from the translator and can still run for each outer row.
public final class FilterOuterRowsRule extends RewriteRule<LogicalFilter> {
  public FilterOuterRowsRule() {
    super(LogicalFilter.class, filter -> !movable(filter).isEmpty());
  }

  private static List<RexNode> movable(Filter filter) {
    if (!(Trees.input(filter) instanceof Correlate correlate)
        || !filter.getVariablesSet().isEmpty()
        || !Trees.anyNode(
            correlate.getRight(), it -> it instanceof Sort sort && sort.fetch != null)) {
      return List.of();
    }
    int width = correlate.getLeft().getRowType().getFieldCount();
    return RelOptUtil.conjunctions(filter.getCondition()).stream()
        .filter(condition -> {
          int end = RelOptUtil.InputFinder.bits(condition).length();
          return end > 0 && end <= width && !Volatility.isVolatile(condition);
        })
        .toList();
  }

  @Override
  protected RelNode rewrite(LogicalFilter filter) {
    Correlate correlate = (Correlate) Trees.input(filter);
    List<RexNode> moved = movable(filter);
    List<RexNode> rest = new ArrayList<>(RelOptUtil.conjunctions(filter.getCondition()));
    rest.removeAll(moved);
    RelNode outer = Trees.filter(correlate.getLeft(), moved, Set.of());
    return Trees.filter(
        correlate.copy(correlate.getTraitSet(), List.of(outer, correlate.getRight())),
        rest,
        Set.of());
  }
}
