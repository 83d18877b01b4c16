package io.massifdb.sqlfrontend.bind.scope;

import static java.util.Objects.requireNonNull;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.schema.TransientTable;

/// Summarizes an expression or algebra tree, including its sub-queries: size, volatility and outer
/// references.
public final class ExpressionSummary extends RexShuttle {
  private final Set<List<String>> workingTables = new HashSet<>();
  private int nodes;
  private int calls;
  private boolean isVolatile;
  private boolean readsColumns;
  private boolean hasSubQuery;

  private ExpressionSummary() {}

  public static ExpressionSummary of(RelNode root) {
    ExpressionSummary contents = new ExpressionSummary();
    contents.visit(root);
    return contents;
  }

  public static ExpressionSummary of(RexNode expression) {
    ExpressionSummary contents = new ExpressionSummary();
    expression.accept(contents);
    return contents;
  }

  /// The number of relational nodes.
  public int nodes() {
    return nodes;
  }

  /// References to columns do not count.
  public int calls() {
    return calls;
  }

  public boolean isVolatile() {
    return isVolatile;
  }

  public boolean hasSubQuery() {
    return hasSubQuery;
  }

  /// Whether it gives the same rows wherever it is read: it reads no outer row and no working
  /// table.
  public boolean isClosed() {
    return !readsColumns && workingTables.isEmpty();
  }

  private void visit(RelNode node) {
    Work.checkpoint();
    nodes++;
    isVolatile |= node instanceof SharedScan shared && shared.query().isVolatileCall();
    var _ = node.accept(this);
    node.getInputs().forEach(this::visit);
    if (node instanceof TableScan scan && scan.getTable().unwrap(TransientTable.class) != null) {
      workingTables.add(scan.getTable().getQualifiedName());
    } else if (node instanceof RepeatUnion repeat) {
      workingTables.remove(requireNonNull(repeat.getTransientTable()).getQualifiedName());
    }
  }

  @Override
  public RexNode visitCall(RexCall call) {
    if (call.getOperator() instanceof Column.Reference) {
      readsColumns = true;
      return call;
    }
    calls++;
    isVolatile |= !call.getOperator().isDeterministic();
    return super.visitCall(call);
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery query) {
    hasSubQuery = true;
    visit(query.rel);
    return super.visitSubQuery(query);
  }
}
