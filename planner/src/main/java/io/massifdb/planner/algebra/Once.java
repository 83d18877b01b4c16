package io.massifdb.planner.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;

/// The rows of a query that is run at most once in a statement, when they are first asked for:
/// PostgreSQL's InitPlan. It is a leaf, so a rule may copy it without copying the query.

public final class Once extends AbstractRelNode {
  private final int number;
  private final RelNode rows;

  /// @param rows closed ([Trees#isClosed])
  public Once(RelNode rows) {
    this(rows.getCluster().createCorrel().getId(), Trees.detached(rows));
  }

  private Once(int number, RelNode rows) {
    super(rows.getCluster(), rows.getCluster().traitSet());
    this.number = number;
    this.rows = rows;
    this.rowType = rows.getRowType();
  }

  /// Negative, since the statement's CTEs count from 0.
  public int cteId() {
    return -1 - number;
  }

  public RelNode rows() {
    return rows;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new Once(number, rows);
  }

  /// Includes the number, because Calcite treats nodes with equal terms as the same node.
  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("query", number);
  }
}
