package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.rule.RewriteRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;

/// The sub-queries of a projection with window functions are computed in a projection below it,
/// where the joins that they become cannot change what a window sees.
public final class WindowSubQueryRule extends RewriteRule<LogicalProject> {
  public WindowSubQueryRule() {
    super(LogicalProject.class, project -> Trees.hasSubQuery(project) && project.containsOver());
  }

  @Override
  protected RelNode rewrite(LogicalProject project) {
    LiftedSubQueries lifted = new LiftedSubQueries(project);
    return lifted.rewritten(lifted);
  }
}
