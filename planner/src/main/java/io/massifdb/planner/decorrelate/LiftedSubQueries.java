package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Trees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/// Values that are computed in a projection below the node that needs them.
final class LiftedSubQueries extends RexShuttle {
  private final SingleRel node;
  private final List<RexNode> below;
  private final Map<RexNode, RexInputRef> places = new LinkedHashMap<>();

  /// @param node a projection or a filter
  LiftedSubQueries(SingleRel node) {
    this.node = node;
    this.below = Trees.columns(node.getInput());
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery query) {
    return lifted(query);
  }

  RexNode lifted(RexNode value) {
    return places.computeIfAbsent(
        value,
        each -> {
          below.add(each);
          return new RexInputRef(below.size() - 1, each.getType());
        });
  }

  /// The node with its expressions changed by a shuttle that lifts parts of them.
  RelNode rewritten(RexShuttle change) {
    List<RexNode> above = change.apply(Trees.expressions(node));
    Set<CorrelationId> variables = node.getVariablesSet();
    RelNode lower =
        LogicalProject.create(node.getInput(), List.of(), below, (List<String>) null, variables);
    return node instanceof Project
        ? LogicalProject.create(lower, List.of(), above, node.getRowType(), variables)
        : Trees.typed(Trees.filter(lower, above, variables), node.getRowType().getFieldList());
  }
}
