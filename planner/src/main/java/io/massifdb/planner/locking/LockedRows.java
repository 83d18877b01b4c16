package io.massifdb.planner.locking;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.type.RelDataType;

/// Locks the table rows from which its input's rows are made. The input has this node's columns
/// followed by those that only pins need. No rule matches this node, so none copies or moves a
/// lock.
public final class LockedRows extends SingleRel {
  private final RelNode retest;
  private final List<PinnedRow> pins;
  private final boolean ofMerge;

  LockedRows(
      RelNode candidates, RelDataType type, RelNode retest, List<PinnedRow> pins, boolean ofMerge) {
    super(candidates.getCluster(), candidates.getCluster().traitSet(), candidates);
    this.rowType = type;
    this.retest = retest;
    this.pins = pins;
    this.ofMerge = ofMerge;
  }

  /// Computes a row again from its pins, or gives none if it no longer qualifies.
  public RelNode retest() {
    return retest;
  }

  /// From left to right.
  public List<PinnedRow> pins() {
    return pins;
  }

  /// Whether it stands for a [io.massifdb.sqlfrontend.algebra.MergeChoice].
  public boolean ofMerge() {
    return ofMerge;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new LockedRows(sole(inputs), getRowType(), retest, pins, ofMerge);
  }

  /// Includes a pin id, because Calcite treats nodes with equal terms as the same node.
  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("pin", pins.getFirst().id());
  }
}
