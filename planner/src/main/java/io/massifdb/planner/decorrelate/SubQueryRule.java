package io.massifdb.planner.decorrelate;

import io.massifdb.planner.rule.RewriteRule;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil.Logic;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.rules.SubQueryRemoveRule;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.tools.RelBuilder;

/// Turns subqueries into joins with Calcite's rule, and works around two of its bugs. Where unknown
/// may count as false, as in `(1 IN (SELECT …)) IS TRUE`, Calcite treats a constant as found as
/// soon as there is a NULL. And for `= ALL (SELECT …)` it looks up its counts by names that a
/// table's columns may also have.
public class SubQueryRule extends SubQueryRemoveRule {
  /// The names of the columns that Calcite adds next to the outer columns.
  private static final Set<String> COUNTS = Set.of("c", "d", "dd", "m", "indicator", "trueLiteral");

  public SubQueryRule(SubQueryRemoveRule.Config config) {
    super(config.withRelBuilderFactory(RewriteRule.BUILDER).as(SubQueryRemoveRule.Config.class));
  }

  @Override
  protected RexNode apply(
      RexSubQuery query,
      Set<CorrelationId> variables,
      Logic logic,
      RelBuilder builder,
      int inputCount,
      int offset,
      int subQueryIndex) {
    boolean constants =
        query.getOperands().stream().allMatch(operand -> RexUtil.isLiteral(operand, true));
    Logic exact = constants && logic == Logic.UNKNOWN_AS_FALSE ? Logic.TRUE_FALSE_UNKNOWN : logic;
    if (query.getKind() == SqlKind.SOME) {
      // Renaming is safe, because the plan does not use names.
      builder.rename(
          builder.peek().getRowType().getFieldNames().stream()
              .map(name -> COUNTS.contains(name) ? "outer." + name : name)
              .toList());
    }
    RexNode found =
        super.apply(query, variables, exact, builder, inputCount, offset, subQueryIndex);
    // The condition of a filter must not be a cast to the same type that may be NULL.
    return logic == Logic.TRUE
        ? RexUtil.removeNullabilityCast(builder.getTypeFactory(), found)
        : found;
  }
}
