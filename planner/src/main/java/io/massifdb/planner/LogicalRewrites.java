package io.massifdb.planner;

import java.util.List;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.plan.hep.HepProgramBuilder;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rel.rules.SubQueryRemoveRule;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql2rel.RelDecorrelator;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;

/// The rewrites that Calcite does for us: subqueries become joins, correlation goes where it can.
/// Each runs only when the tree has something for it, since most statements have not.
final class LogicalRewrites {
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

  static RelNode rewrite(RelNode root, boolean decorrelation) {
    Contents contents = Contents.of(root);
    RelNode node = root;
    if (contents.subqueries && !contents.correlations) {
      node = MembershipJoins.rewrite(node);
      contents = Contents.of(node);
    }
    if (contents.subqueries) {
      node = SemiJoins.rewrite(node);
      node = Correlations.correct(run(SUBQUERIES, Correlations.prepare(node)));
      contents = Contents.of(node);
    }
    if (decorrelation && contents.correlations && Correlations.mayGo(node)) {
      node = decorrelated(node);
    }
    return decorrelation && contents.correlations ? GroupedCorrelations.rewrite(node) : node;
  }

  /// Correlation that cannot go stays, and is executed row by row. So it does where Calcite's
  /// decorrelator meets what it does not expect: a cast to a type of ours, LIMIT by a parameter.
  private static RelNode decorrelated(RelNode node) {
    try {
      return RelDecorrelator.decorrelateQuery(
          node.accept(new Unshared()), BUILDER.create(node.getCluster(), null));
    } catch (AssertionError | RuntimeException unexpected) {
      return node;
    }
  }

  /// Planners use one node wherever a tree has equal ones, such as two scans of a table. What the
  /// decorrelator adds to one of them it would take for added to all.
  private static final class Unshared extends RelHomogeneousShuttle {
    @Override
    public RelNode visit(RelNode node) {
      return switch (node) {
        case LogicalTableScan scan ->
            LogicalTableScan.create(scan.getCluster(), scan.getTable(), scan.getHints());
        case LogicalValues values ->
            LogicalValues.create(values.getCluster(), values.getRowType(), values.getTuples());
        default ->
            node.getInputs().isEmpty()
                ? node.copy(node.getTraitSet(), List.of())
                : super.visit(node);
      };
    }
  }

  private static RelNode run(HepProgram program, RelNode root) {
    HepPlanner planner = new HepPlanner(program);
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
      node.accept(expressions);
      correlations |= !node.getVariablesSet().isEmpty();
      node.getInputs().forEach(this::visit);
    }
  }
}
