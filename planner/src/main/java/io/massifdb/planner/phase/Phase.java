package io.massifdb.planner.phase;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.algebra.Trees;
import java.util.List;
import java.util.function.Consumer;
import org.apache.calcite.plan.RelOptCostImpl;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptRuleOperand;
import org.apache.calcite.plan.hep.HepMatchOrder;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.plan.hep.HepProgramBuilder;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/// Rules that Calcite's `HepPlanner` applies until none matches: from the root downwards, and at
/// one node in the order of the list.
///
/// Sub-queries are rewritten before the query around them. So are the inputs of set operations,
/// each on its own: the planner starts again at its root after a match, which would be quadratic in
/// their number. Where no operand matches, no planner is made.
final class Phase {
  private final String name;
  private final List<RelOptRule> rules;
  private final RelOptRuleOperand[] operands;
  private final HepProgram program;

  Phase(String name, RelOptRule... rules) {
    this.name = name;
    this.rules = List.of(rules);
    this.operands =
        this.rules.stream().map(RelOptRule::getOperand).toArray(RelOptRuleOperand[]::new);
    this.program =
        new HepProgramBuilder()
            .addMatchOrder(HepMatchOrder.ARBITRARY)
            .addRuleCollection(this.rules)
            .build();
  }

  static String name(RelOptRule rule) {
    return rule.getClass().getSimpleName();
  }

  List<RelOptRule> rules() {
    return rules;
  }

  /// @param trace receives the name of each rule that changes the tree
  Survey apply(Survey tree, Consumer<String> trace) {
    for (RelNode node : tree.nodes()) {
      Work.checkpoint();
      if (matches(node)) {
        return new Survey(apply(tree.root(), tree.hasSubQueries(), trace));
      }
    }
    return tree;
  }

  private boolean matches(RelNode node) {
    for (RelOptRuleOperand operand : operands) {
      if (operand.matches(node)) {
        return true;
      }
    }
    return false;
  }

  private RelNode apply(RelNode root, boolean subQueries, Consumer<String> trace) {
    Block block = new Block(subQueries, trace);
    RelNode node = block.visit(root);
    if (!block.matches) {
      return node;
    }
    // As a tree: equal sub-trees that became one vertex would lose their hints and names.
    HepPlanner planner =
        new HepPlanner(program, null, /* noDag= */ true, null, RelOptCostImpl.FACTORY) {
          @Override
          public void checkCancel() {
            Work.checkpoint();
          }

          @Override
          protected void notifyTransformation(RelOptRuleCall call, RelNode result, boolean before) {
            if (before) {
              trace.accept(name + ": " + name(call.getRule()));
            }
          }
        };
    planner.setRoot(node);
    return planner.findBestExp();
  }

  /// Rewrites the query blocks nested in one block, and finds out whether a rule matches in the
  /// rest.
  private final class Block extends RexShuttle {
    private final Consumer<String> trace;
    private final boolean subQueries;
    private boolean matches;

    Block(boolean subQueries, Consumer<String> trace) {
      this.subQueries = subQueries;
      this.trace = trace;
    }

    RelNode visit(RelNode original) {
      RelNode node =
          Trees.withInputs(
              original,
              original instanceof SetOp
                  ? it -> Phase.this.apply(it, subQueries, trace)
                  : this::visit);
      if (subQueries && Trees.hasSubQuery(node)) {
        node = node.accept(this);
      }
      matches = matches || matches(node);
      return node;
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery query) {
      RexSubQuery visited = (RexSubQuery) super.visitSubQuery(query);
      RelNode rows = Phase.this.apply(query.rel, true, trace);
      return rows.equals(query.rel) ? visited : visited.clone(rows);
    }
  }
}
