package io.massifdb.execution.write;

import io.massifdb.planner.plan.PhysicalPlan;

/// Locks the partitions that a statement finds only while it writes its rows.
public interface PartitionAccess {
  /// For plans that have all their locks from the start.
  PartitionAccess LOCKED = new PartitionAccess() {};

  /// Locks a leaf before rows are routed to it. Returns the write whose plan for that leaf fits the
  /// leaf as it is now: the given one, unless the leaf was changed before it was locked.
  default PhysicalPlan.PartitionedWrite open(PhysicalPlan.PartitionedWrite write, long leafId) {
    return write;
  }

  /// Keeps a leaf in its table while the transaction refers to its rows. False if it was detached
  /// already.
  default boolean keepAttached(long leafId, long tableId) {
    return true;
  }
}
