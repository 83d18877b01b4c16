package io.massifdb.planner.decorrelate;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.rules.SubQueryRemoveRule;
import org.apache.calcite.rex.LogicVisitor;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.tools.RelBuilder;

/// The sub-queries of a projection become joins, all at once. Calcite takes them one by one, and
/// has forgotten after the first whose row the others read.
public final class ProjectSubQueryRule extends SubQueryRule {
  public ProjectSubQueryRule() {
    super(SubQueryRemoveRule.Config.PROJECT);
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Project project = call.rel(0);
    RelBuilder builder = call.builder();
    builder.push(project.getInput());
    List<RexNode> results = project.getProjects();
    int count = 0;
    for (RexSubQuery next = RexUtil.SubQueryFinder.find(results);
        next != null;
        next = RexUtil.SubQueryFinder.find(results)) {
      Set<CorrelationId> variables = new LinkedHashSet<>(RelOptUtil.getVariablesUsed(next.rel));
      variables.retainAll(project.getVariablesSet());
      RelOptUtil.Logic logic =
          LogicVisitor.find(RelOptUtil.Logic.TRUE_FALSE_UNKNOWN, results, next);
      int width = builder.peek().getRowType().getFieldCount();
      RexNode value = apply(next, variables, logic, builder, 1, width, count++);
      results = replacement(next, value).apply(results);
    }
    builder.project(results, project.getRowType().getFieldNames());
    call.transformTo(builder.build());
  }

  private static RexShuttle replacement(RexSubQuery subQuery, RexNode value) {
    return new RexShuttle() {
      @Override
      public RexNode visitSubQuery(RexSubQuery other) {
        return other.equals(subQuery) ? value : other;
      }
    };
  }
}
