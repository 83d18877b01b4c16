package io.massifdb.execution.context;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.ReferenceCheck;

/// Locks the partitions and referenced tables that a statement finds only while it writes its rows.
public interface PartitionAccess {
  /// For plans that have all their locks from the start.
  PartitionAccess LOCKED = new PartitionAccess() {};

  /// Locks a partition before rows are routed to it. Returns the write that fits the partition as
  /// it is now: the given one, unless that was changed before it was locked.
  default PhysicalPlan.PartitionedWrite open(PhysicalPlan.PartitionedWrite write, long tableId) {
    return write;
  }

  /// Keeps a leaf in its table while the transaction refers to its rows. False if it was detached
  /// already.
  default boolean keepAttached(long leafId, long tableId) {
    return true;
  }

  /// Locks the table that a foreign key refers to. Returns the check that fits that table as it is
  /// now. Fails with 55P03 if it would have to wait and may not.
  default ReferenceCheck lockParent(TableLayout child, ReferenceCheck check, boolean waits) {
    return check;
  }

  /// Waits for that lock without keeping it, as PostgreSQL does for a new reference that is NULL.
  default void awaitParent(ReferenceCheck check) {}
}
