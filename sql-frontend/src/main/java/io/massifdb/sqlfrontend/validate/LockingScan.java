package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.LockedName;
import io.massifdb.sqlfrontend.tree.RowLock;
import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.TableScan;

/// A scan whose rows are to be locked: what a [LockedName] is in the algebra.
public final class LockingScan extends TableScan {
  private final RowLock lock;
  private final boolean deferred;

  private LockingScan(TableScan scan, RowLock lock, boolean deferred) {
    super(scan.getCluster(), scan.getTraitSet(), List.of(), scan.getTable());
    this.lock = lock;
    this.deferred = deferred;
  }

  /// A table, or a view with all tables of its FROM.
  static RelNode allOf(RelNode relation, RowLock lock) {
    return switch (relation) {
      case LockingScan scan -> new LockingScan(scan, scan.lock.and(lock), false);
      case TableScan scan ->
          scan.getTable().unwrap(TableDescriptor.class) == null
              ? scan
              : new LockingScan(scan, lock, false);
      case SharedScan scan -> allOf(scan.query().rows(), lock);
      case Aggregate _ ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              lock.clause() + " is not allowed with GROUP BY clause");
      default ->
          relation.copy(
              relation.getTraitSet(),
              relation.getInputs().stream().map(input -> allOf(input, lock)).toList());
    };
  }

  public RowLock lock() {
    return lock;
  }

  /// The same scan when a node above it takes the locks, of the rows that get there.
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

  /// Planners take nodes with equal terms for one.
  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("lock", lock.strength()).item("wait", lock.waiting());
  }
}
