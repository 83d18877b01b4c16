package io.massifdb.planner.rule;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Failures;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.translate.RelTypes;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.rules.ProjectJoinRemoveRule;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rel.rules.ProjectRemoveRule;
import org.apache.calcite.rel.rules.SortUnionTransposeRule;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;

/// Rules of Calcite, each narrowed to where it keeps PostgreSQL's meaning and gains something. They
/// are not taken from `CoreRules`, which would load all of Calcite's rules at the first query.
public final class CalciteRules {
  /// A limit goes down a tree of unions one match at a time, and each match costs a walk of it.
  private static final int UNION_NODES_MAX = 256;

  /// Drops a left join of which no column is used and that finds at most one partner.
  public static final RelOptRule PROJECT_JOIN_REMOVE =
      narrowed(ProjectJoinRemoveRule.Config.DEFAULT, Project.class, CalciteRules::ignoresRightSide);

  /// Computes two projections in one step.
  public static final RelOptRule PROJECT_MERGE =
      narrowed(ProjectMergeRule.Config.DEFAULT, Project.class, CalciteRules::mayMerge);

  /// Drops a projection that only renames a UNION ALL, so that a sort finds the union below it.
  public static final RelOptRule PROJECT_REMOVE =
      narrowed(
          ProjectRemoveRule.Config.DEFAULT,
          Project.class,
          it ->
              it.getInput().stripped() instanceof Union union
                  && union.all
                  && Trees.isSmall(union, UNION_NODES_MAX)
                  && ProjectRemoveRule.isTrivial(it));

  /// Takes only the first rows of each input of a UNION ALL.
  public static final RelOptRule SORT_UNION_TRANSPOSE =
      narrowed(SortUnionTransposeRule.Config.DEFAULT, Sort.class, CalciteRules::limitsUnion);

  private CalciteRules() {}

  /// For a rule over a node and its input.
  private static <T extends RelNode> RelOptRule narrowed(
      RelRule.Config rule, Class<T> kind, Predicate<T> applies) {
    return rule.withRelBuilderFactory(RewriteRule.BUILDER)
        .withOperandSupplier(top ->
            top.operand(kind)
                .predicate(applies)
                .oneInput(it -> it.operand(RelNode.class).anyInputs()))
        .toRule();
  }

  private static boolean ignoresRightSide(Project project) {
    if (!(project.getInput().stripped() instanceof Join join)
        || join.getJoinType() != JoinRelType.LEFT) {
      return false;
    }
    int width = join.getLeft().getRowType().getFieldCount();
    return RelOptUtil.InputFinder.bits(project.getProjects(), null).nextSetBit(width) < 0
        && Each.all(RelOptUtil.conjunctions(join.getCondition()), CalciteRules::isExact)
        && !Volatility.isVolatile(join.getCondition())
        && !Volatility.isVolatile(join.getRight())
        && !Trees.locks(join.getRight())
        // The aggregate of a scalar sub-query has one row, or raises an error.
        && !Failures.mayFail(join.getRight());
  }

  /// Calcite takes every equality of two columns for one that tells their values apart.
  private static boolean isExact(RexNode condition) {
    return !(condition instanceof RexCall call)
        || !(call.isA(SqlKind.EQUALS) || call.isA(SqlKind.IS_NOT_DISTINCT_FROM))
        || RelTypes.equalsOneValue(call.operands.get(0), call.operands.get(1));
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

  private static boolean limitsUnion(Sort sort) {
    return sort.offset == null
        && Trees.count(sort.fetch) > 0
        && !sort.getCollation().getKeys().isEmpty()
        && sort.getInput().stripped() instanceof Union union
        && union.all
        && Trees.isSmall(union, UNION_NODES_MAX)
        && !Each.any(union.getInputs(), input -> input.stripped() instanceof Sort)
        && Trees.anyNode(union, TableScan.class::isInstance)
        && !Volatility.isVolatile(union)
        && !Trees.locks(union);
  }
}
