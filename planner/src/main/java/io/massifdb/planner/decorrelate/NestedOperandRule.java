package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.rule.RewriteRule;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/// Moves two kinds of operands of IN and SOME into a projection below:
///
/// - Subqueries, as in `(SELECT a) IN (SELECT b)`. Calcite copies such an operand to places where
///   the outer row that it reads is not available.
/// - A NULL literal before a correlated subquery. Calcite never evaluates that to false, even if
///   the subquery has no rows.
public final class NestedOperandRule extends RewriteRule<SingleRel> {
  public NestedOperandRule() {
    super(
        SingleRel.class,
        node ->
            (node instanceof Project || node instanceof Filter)
                && Trees.hasSubQuery(node, NestedOperandRule::applies));
  }

  private static boolean applies(RexSubQuery query) {
    return query.operands.stream().anyMatch(it -> Trees.hasSubQuery(it) || isMissing(it, query));
  }

  private static boolean isMissing(RexNode operand, RexSubQuery query) {
    return RexLiteral.isNullLiteral(operand) && !Trees.variables(query.rel).isEmpty();
  }

  @Override
  protected RelNode rewrite(SingleRel node) {
    LiftedSubQueries lifted = new LiftedSubQueries(node);
    return lifted.rewritten(
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery query) {
            List<RexNode> operands = new ArrayList<>(query.operands);
            operands.replaceAll(it -> isMissing(it, query) ? lifted.lifted(it) : it.accept(lifted));
            return query.clone(query.getType(), operands);
          }
        });
  }
}
