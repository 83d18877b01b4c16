package io.massifdb.planner.decorrelate;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.rule.RewriteRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// `x NOT IN (SELECT y …)` in WHERE is an anti join if neither `x` nor `y` can be NULL.
public final class NotInToAntiJoinRule extends RewriteRule<LogicalFilter> {
  public NotInToAntiJoinRule() {
    super(
        LogicalFilter.class,
        filter ->
            Each.any(RelOptUtil.conjunctions(filter.getCondition()), it -> excluded(it) != null));
  }

  private static @Nullable RexSubQuery excluded(RexNode condition) {
    return condition.isA(SqlKind.NOT)
            && ((RexCall) condition).operands.getFirst() instanceof RexSubQuery query
            && query.isA(SqlKind.IN)
            && Each.all(
                query.operands, it -> it instanceof RexInputRef && !it.getType().isNullable())
            && !Each.any(query.rel.getRowType().getFieldList(), it -> it.getType().isNullable())
            && Trees.variables(query.rel).isEmpty()
        ? query
        : null;
  }

  @Override
  protected RelNode rewrite(LogicalFilter filter) {
    RexBuilder builder = filter.getCluster().getRexBuilder();
    int width = filter.getRowType().getFieldCount();
    RelNode rows = filter.getInput();
    List<RexNode> rest = new ArrayList<>();
    for (RexNode condition : RelOptUtil.conjunctions(filter.getCondition())) {
      RexSubQuery query = excluded(condition);
      if (query == null) {
        rest.add(condition);
        continue;
      }
      List<RexNode> equalities = new ArrayList<>();
      for (RexNode operand : query.operands) {
        RexNode value = RexUtil.shift(builder.makeInputRef(query.rel, equalities.size()), width);
        equalities.add(builder.makeCall(SqlStdOperatorTable.EQUALS, operand, value));
      }
      rows =
          LogicalJoin.create(
              rows,
              query.rel,
              List.of(),
              Trees.and(builder, equalities),
              Set.of(),
              JoinRelType.ANTI);
    }
    return Trees.filter(rows, rest, filter.getVariablesSet());
  }
}
