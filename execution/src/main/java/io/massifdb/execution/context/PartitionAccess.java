package io.massifdb.execution.context;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.ReferenceCheck;
import java.util.Set;
import java.util.function.Function;

/// Locks the partitions and referenced tables that a statement finds only while it runs.
public interface PartitionAccess {
  /// For plans that have all their locks from the start.
  PartitionAccess LOCKED = new PartitionAccess() {};

  /// Makes sure that a partition is locked before this input of an `Append` reads it.
  default void read(PhysicalPlan partition) {}

  /// Locks a partition before rows are routed to it. Returns the given write, or a new plan if the
  /// partition changed before it was locked.
  default PhysicalPlan.PartitionedWrite open(PhysicalPlan.PartitionedWrite write, long tableId) {
    return write;
  }

  /// Keeps a leaf attached while the transaction refers to its rows. Returns false if it is already
  /// detached.
  default boolean keepAttached(long leafId, long tableId) {
    return true;
  }

  /// Locks the table that a foreign key refers to, and returns the check for its current
  /// definition. Fails with 55P03 if it would have to wait and `waits` is false.
  ///
  /// @param partitions gives the partitions in which a check looks for the keys; they are locked
  ///   too
  default ReferenceCheck lockParent(
      TableLayout child,
      ReferenceCheck check,
      Function<ReferenceCheck, Set<Long>> partitions,
      boolean waits) {
    return check;
  }

  /// Waits for the lock on the referenced table without keeping it, as PostgreSQL does for a new
  /// NULL reference.
  default void awaitParent(ReferenceCheck check) {}
}
