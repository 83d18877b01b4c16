package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.List;
import java.util.Optional;

/// The store as a replica sees it, for everything that concerns more than one range. No method
/// blocks.
public interface ReplicaHost {
  /// Returns the ranges on this store that are adjacent to the range.
  List<RangeDescriptor> neighboursOf(RangeDescriptor range);

  /// Adds the first state of the group of the new range to the batch of the split.
  void splitting(RangeDescriptor right, WriteBatch into);

  /// Opens the right side's replica, once the engine holds both sides.
  void split(RangeDescriptor left, RangeDescriptor right);

  /// Lists the descriptors in the directory, in this order, while the replica holds the lease.
  void publish(Replica replica, List<RangeDescriptor> descriptors);

  void destroyed(Replica replica);

  /// All versions of the span were deleted, and its files are about to be dropped.
  default void cleared(KeySpan span) {}

  /// Called when the range's statistics have changed, or the replica has got the lease.
  default void checkSize(Replica replica) {}

  /// Whether a range of tables that this replica leads will soon have to be split.
  default boolean isNearlyFull(Replica replica) {
    return false;
  }

  /// Whether the range is so far above its limit that writers should wait for its split.
  default boolean isOverdueForSplit(Replica replica) {
    return false;
  }

  Optional<Replica> replicaOf(RangeId range);

  /// The range that begins where the given one ends, if this store has a replica of it.
  Optional<RangeDescriptor> rightOf(RangeDescriptor range);

  /// Adds the takeover of a range's state to the batch. That range applies nothing afterwards.
  void absorbing(RangeDescriptor right, WriteBatch into);

  /// Called once the engine holds the batch of [#absorbing].
  void absorbed(RangeDescriptor right);
}
