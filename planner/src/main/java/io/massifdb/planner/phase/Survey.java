package io.massifdb.planner.phase;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.algebra.Trees;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexSubQuery;

/// A tree with the list of its nodes, those of its sub-queries included. Most phases change
/// nothing, so one walk serves several of them.
final class Survey {
  private final RelNode root;
  private final List<RelNode> nodes = new ArrayList<>();
  private boolean subQueries;

  Survey(RelNode root) {
    this.root = root;
    nodes.add(root);
    for (int i = 0; i < nodes.size(); i++) {
      Work.checkpoint();
      RelNode node = nodes.get(i);
      nodes.addAll(node.getInputs());
      var _ = Trees.hasSubQuery(node, this::add);
    }
  }

  /// Never true, so that the search for sub-queries goes on.
  private boolean add(RexSubQuery query) {
    subQueries = true;
    nodes.add(query.rel);
    return false;
  }

  RelNode root() {
    return root;
  }

  List<RelNode> nodes() {
    return nodes;
  }

  boolean hasSubQueries() {
    return subQueries;
  }
}
