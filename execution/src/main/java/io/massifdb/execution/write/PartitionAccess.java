package io.massifdb.execution.write;

import io.massifdb.planner.plan.PhysicalPlan;

/// Locks the partitions that a statement finds only while it writes its rows.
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
}
