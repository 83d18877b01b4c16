package io.massifdb.planner.rule;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.decorrelate.Correlations;
import io.massifdb.planner.decorrelate.Decorrelation;
import io.massifdb.planner.decorrelate.MembershipJoins;
import io.massifdb.planner.decorrelate.ProjectSubQueries;
import io.massifdb.planner.decorrelate.SemiJoins;
import io.massifdb.planner.decorrelate.SubQueryRule;
import java.util.List;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.plan.hep.HepProgramBuilder;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rel.rules.SubQueryRemoveRule;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;

/// Rewrites of Calcite's algebra: subqueries become joins, correlation goes where it can. Each runs
/// only when the tree has something for it, since most statements have not.
public final class LogicalRewrites {
  /// Calcite's simplifier knows nothing of our types, and projections stay apart, lest a window
  /// function gets into a condition.
  private static final RelBuilderFactory BUILDER =
      RelBuilder.proto(Contexts.of(RelBuilder.Config.DEFAULT.withSimplify(false).withBloat(-1)));

  /// Together, since a sub-query in a projection may have one in a condition and the other way
  /// round.
  private static final HepProgram SUBQUERIES =
      new HepProgramBuilder()
          .addRuleCollection(
              List.of(
                  rule(CoreRules.FILTER_SUB_QUERY_TO_CORRELATE),
                  new ProjectSubQueries(BUILDER),
                  rule(CoreRules.JOIN_SUB_QUERY_TO_CORRELATE)))
          .build();

  private static RelOptRule rule(RelRule<?> rule) {
    return new SubQueryRule((SubQueryRemoveRule.Config) rule.config, BUILDER);
  }

  private LogicalRewrites() {}

  public static RelNode rewrite(RelNode root, boolean decorrelation) {
    Contents contents = Contents.of(root);
    RelNode node = root;
    if (contents.subqueries && !contents.correlations) {
      node = MembershipJoins.rewrite(node);
      contents = Contents.of(node);
    }
    if (contents.subqueries) {
      node = SemiJoins.rewrite(node);
      node = run(SUBQUERIES, Correlations.prepare(node));
      contents = Contents.of(node);
    }

    return decorrelation && contents.correlations ? Decorrelation.rewrite(node) : node;
  }

  private static RelNode run(HepProgram program, RelNode root) {
    HepPlanner planner =
        new HepPlanner(program) {
          @Override
          public void checkCancel() {
            Work.checkpoint();
          }
        };
    planner.setRoot(root);
    return planner.findBestExp();
  }

  /// What a tree holds.
  private static final class Contents {
    private boolean subqueries;
    private boolean correlations;

    private final RexShuttle expressions =
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery subQuery) {
            subqueries = true;
            visit(subQuery.rel);
            return subQuery;
          }

          @Override
          public RexNode visitCall(RexCall call) {
            for (RexNode operand : call.operands) {
              operand.accept(this);
            }
            return call;
          }

          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            correlations = true;
            return access;
          }
        };

    static Contents of(RelNode root) {
      Contents contents = new Contents();
      contents.visit(root);
      return contents;
    }

    private void visit(RelNode node) {
      Work.checkpoint();
      node.accept(expressions);
      correlations |= !node.getVariablesSet().isEmpty();
      node.getInputs().forEach(this::visit);
    }
  }
}
