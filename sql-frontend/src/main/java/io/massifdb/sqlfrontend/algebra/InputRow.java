package io.massifdb.sqlfrontend.algebra;

import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.AbstractRelNode;
import org.apache.calcite.rel.type.RelDataType;

/// The leaf below expressions over a row that the executor supplies: the new row of RETURNING or of
/// a check, say.
public final class InputRow extends AbstractRelNode {
  public InputRow(RelOptCluster cluster, RelDataType type) {
    super(cluster, cluster.traitSet());
    this.rowType = type;
  }
}
