package io.massifdb.planner.rule;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexUtil;

/// Rules of Calcite, each narrowed to where it keeps PostgreSQL's meaning and gains something. They
/// are not taken from `CoreRules`, which would load all of Calcite's rules at the first query.
public final class CalciteRules {
  public static final RelOptRule PROJECT_MERGE =
      narrowed(ProjectMergeRule.Config.DEFAULT, Project.class, CalciteRules::mayMerge);

  private CalciteRules() {}

  private static <T extends RelNode> RelOptRule narrowed(
      RelRule.Config rule, Class<T> kind, Predicate<T> applies) {
    return rule.withRelBuilderFactory(RewriteRule.BUILDER)
        .withOperandSupplier(top ->
            top.operand(kind)
                .predicate(applies)
                .oneInput(it -> it.operand(RelNode.class).anyInputs()))
        .toRule();
  }

  /// The translator needs no step for a projection that only picks columns.
  private static boolean mayMerge(Project top) {
    if (!(top.getInput().stripped() instanceof Project bottom)
        || !computes(top)
        || !computes(bottom)
        || top.containsOver()
        || bottom.containsOver()
        || !Each.all(bottom.getProjects(), RexUtil::isDeterministic)
        || Volatility.isVolatile(top.getProjects())) {
      return false;
    }
    Set<Integer> read = new HashSet<>();
    return !Trees.anyPart(
        top.getProjects(),
        part ->
            part instanceof RexInputRef column
                && bottom.getProjects().get(column.getIndex()) instanceof RexCall
                && !read.add(column.getIndex()));
  }

  private static boolean computes(Project project) {
    return Each.any(project.getProjects(), RexCall.class::isInstance);
  }
}
