package io.massifdb.sqlfrontend.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;

/// Reads the rows of a CTE, view or function that the statement computes once for all its readers.
public final class SharedScan extends AbstractRelNode {
  private final Query query;

  /// @param id unique within the statement
  /// @param rows reads no row of a query around it
  /// @param isVolatileCall whether it is a volatile function in FROM, which makes its reader
  ///   volatile
  public record Query(int id, String name, RelNode rows, boolean isVolatileCall) {
    public Query(int id, String name, RelNode rows) {
      this(id, name, rows, false);
    }
  }

  public SharedScan(Query query) {
    super(query.rows().getCluster(), query.rows().getCluster().traitSet());
    this.query = query;
    this.rowType = query.rows().getRowType();
  }

  public Query query() {
    return query;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new SharedScan(query);
  }

  /// Calcite's planners treat nodes with equal terms as the same node.
  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("query", query.id());
  }
}
