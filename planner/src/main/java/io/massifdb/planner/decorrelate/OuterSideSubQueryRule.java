package io.massifdb.planner.decorrelate;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Failures;
import io.massifdb.planner.algebra.Once;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.rule.RewriteRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// A left join with a sub-query in ON is bound as a correlation, whose right side runs for each
/// left row. If the sub-queries read the left side alone, their conditions become a column of that
/// side, and the correlation becomes a plain join.
///
/// Sub-queries that may fail must not run for a left row without a partner. Their column asks first
/// whether there is one, which reads the right side a second time.
public final class OuterSideSubQueryRule extends RewriteRule<LogicalCorrelate> {
  public OuterSideSubQueryRule() {
    super(
        LogicalCorrelate.class,
        correlate ->
            correlate.getJoinType() == JoinRelType.LEFT
                && correlate.getRight().stripped() instanceof Filter on
                && Trees.hasSubQuery(on));
  }

  @Override
  protected @Nullable RelNode rewrite(LogicalCorrelate correlate) {
    Filter on = (Filter) Trees.detached(correlate.getRight());
    CorrelationId outer = correlate.getCorrelationId();
    if (Volatility.isVolatile(on)
        || Trees.locks(on)
        || Trees.variables(on.getInput()).contains(outer)) {
      return null;
    }
    List<RexNode> ofLeft = new ArrayList<>();
    List<RexNode> ofRight = new ArrayList<>();
    List<RexNode> ofBoth = new ArrayList<>();
    for (RexNode condition : RelOptUtil.conjunctions(on.getCondition())) {
      if (!Trees.hasSubQuery(condition)) {
        ofBoth.add(condition);
      } else if (!Trees.variables(condition).contains(outer)) {
        ofRight.add(condition);
      } else if (Trees.anyPart(condition, RexInputRef.class::isInstance)
          || !Collections.disjoint(Trees.variables(condition), on.getVariablesSet())) {
        return null;
      } else {
        ofLeft.add(condition);
      }
    }
    if (ofLeft.isEmpty() || Failures.mayFail(ofRight)) {
      return null;
    }
    RexBuilder builder = correlate.getCluster().getRexBuilder();
    RelNode right = Trees.filter(on.getInput(), ofRight, on.getVariablesSet());
    RexNode flag = Uncorrelated.behind(correlate.getLeft(), Trees.and(builder, ofLeft), outer);
    if (!Failures.mayFail(ofLeft)) {
      return joined(correlate, flag, right, ofBoth);
    }
    if (!Trees.isClosed(right)) {
      return null;
    }
    RelNode stable =
        Trees.anyNode(right, OuterSideSubQueryRule::resistsCopying) ? new Once(right) : right;
    RexNode hasPartner = RexSubQuery.exists(Trees.filter(stable, ofBoth, Set.of()));
    RexNode guarded =
        builder.makeCall(
            flag.getType(),
            SqlStdOperatorTable.CASE,
            List.of(hasPartner, flag, builder.makeLiteral(false)));
    return joined(correlate, guarded, stable, ofBoth);
  }

  /// Two runs of a limit or a window may break ties differently, and two copies of a correlation
  /// would share its variable.
  private static boolean resistsCopying(RelNode node) {
    return node instanceof Sort
        || node instanceof Correlate
        || Trees.hasSubQuery(node)
        || RexOver.containsOver(Trees.expressions(node), null);
  }

  private static RelNode joined(
      LogicalCorrelate correlate, RexNode ofLeft, RelNode right, List<RexNode> ofBoth) {
    RexBuilder builder = correlate.getCluster().getRexBuilder();
    CorrelationId outer = correlate.getCorrelationId();
    RelNode rows = correlate.getLeft();
    int flag = rows.getRowType().getFieldCount();
    List<RexNode> columns = Trees.columns(rows);
    columns.add(ofLeft);
    RelNode left = Trees.project(rows, columns, Set.of(outer));
    List<RexNode> conditions =
        new ArrayList<>(Each.map(ofBoth, it -> Uncorrelated.behind(left, it, outer)));
    conditions.addFirst(builder.makeInputRef(left, flag));
    RelNode join =
        LogicalJoin.create(
            left, right, List.of(), Trees.and(builder, conditions), Set.of(), JoinRelType.LEFT);
    List<RexNode> result = Trees.columns(join);
    result.remove(flag);
    return Trees.project(join, result);
  }
}
