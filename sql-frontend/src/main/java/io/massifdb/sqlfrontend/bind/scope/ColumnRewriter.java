package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;

/// Replaces references to columns in expressions and in algebra, sub-queries included.
public abstract class ColumnRewriter extends RexShuttle {
  private int subQueries;

  /// @param node the reference as an expression; return it to change nothing
  protected abstract RexNode replace(RexCall node, Column.Reference reference);

  public static List<Column.Reference> references(RexNode expression) {
    List<Column.Reference> found = new ArrayList<>();
    expression.accept(
        new ColumnRewriter() {
          @Override
          protected RexNode replace(RexCall node, Column.Reference reference) {
            found.add(reference);
            return node;
          }
        });
    return found;
  }

  protected final boolean isInSubQuery() {
    return subQueries > 0;
  }

  @Override
  public RexNode visitCall(RexCall call) {
    return switch (call.getOperator()) {
      case Column.Reference reference -> replace(call, reference);
      case VirtualValue virtual -> virtual.afterRewrite((RexCall) super.visitCall(call));
      default -> super.visitCall(call);
    };
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // an unchanged tree is the same object
  public RexNode visitSubQuery(RexSubQuery query) {
    RelNode rows = rewrite(query.rel);
    RexSubQuery visited = (RexSubQuery) super.visitSubQuery(query);
    return rows == query.rel ? visited : visited.clone(rows);
  }

  /// All of the tree counts as a sub-query.
  public RelNode rewrite(RelNode node) {
    Work.checkpoint();
    subQueries++;
    List<RelNode> inputs = new ArrayList<>(node.getInputs().size());
    for (RelNode input : node.getInputs()) {
      inputs.add(rewrite(input));
    }
    RelNode copy = inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
    RelNode rewritten = copy.accept(this);
    subQueries--;
    return rewritten;
  }
}
