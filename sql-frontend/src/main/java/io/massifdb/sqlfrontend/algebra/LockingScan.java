package io.massifdb.sqlfrontend.algebra;

import io.massifdb.sqlfrontend.tree.RowLock;
import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.TableScan;

/// A scan whose rows are to be locked: by a locking clause, or because the statement changes them.
public final class LockingScan extends TableScan {
  private final RowLock lock;
  private final boolean deferred;

  private LockingScan(TableScan scan, RowLock lock, boolean deferred) {
    super(scan.getCluster(), scan.getTraitSet(), List.of(), scan.getTable());
    this.lock = lock;
    this.deferred = deferred;
  }

  public LockingScan(TableScan scan, RowLock lock) {
    this(scan, lock, false);
  }

  public RowLock lock() {
    return lock;
  }

  /// Returns the same scan, but leaves locking to a node above it, which locks only the rows that
  /// reach it.
  public LockingScan deferred() {
    return new LockingScan(this, lock, true);
  }

  public boolean isDeferred() {
    return deferred;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new LockingScan(this, lock, deferred);
  }

  /// Calcite's planners treat nodes with equal terms as the same node.
  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("lock", lock.strength()).item("wait", lock.waiting());
  }
}
