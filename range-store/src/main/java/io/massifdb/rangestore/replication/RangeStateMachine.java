package io.massifdb.rangestore.replication;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.List;
import java.util.Optional;

/// The replicated state of one range, on which the log's commands act. Its durable part is in the
/// engine. The loop writes the batch that [#apply] fills together with the applied index, so that
/// both survive a crash or neither does.
///
/// `apply`, `descriptor`, `spans` and `installed` are called by one apply worker at a time, in log
/// order. The listeners at the end are called on the loop's thread, and must not block or use the
/// engine or disk.
///
/// Several commands may share one engine batch, so `apply` must base its decisions (epoch,
/// sequences) on state in memory and not on engine reads. A command that must read earlier writes
/// declares [#needsEarlierWrites].
public interface RangeStateMachine {
  /// Applies a committed command: adds its effects to `into`. Must depend on the log and the state
  /// alone, and be the same on every replica. An exception stops the store.
  ApplyResult apply(long index, long term, byte[] command, WriteBatch into);

  /// True when the command's application reads the engine: earlier batches are written first.
  default boolean needsEarlierWrites(byte[] command) {
    return false;
  }

  /// Whether applying the command takes far longer than its size suggests. It is called on the
  /// loop's thread, and must depend on the command alone.
  default boolean isSlowToApply(byte[] command) {
    return false;
  }

  /// Whether every replica must refuse the command during a joint configuration, which has members
  /// that the descriptor no longer lists.
  default boolean needsSettledMembers(byte[] command) {
    return false;
  }

  /// The descriptor as of the last applied command; empty before the first snapshot arrived.
  Optional<RangeDescriptor> descriptor();

  /// Returns the spans of all replicated state of the range. They overlap no other range's.
  List<EngineSpan> spans();

  /// Returns a lower bound for the size of the keys and values in [#spans].
  long bytesMin();

  /// Returns the range that this one absorbed last. A store that receives a snapshot must remove
  /// its replica of that range.
  default Optional<RangeId> absorbed() {
    return Optional.empty();
  }

  /// A snapshot is about to replace the engine's content of the spans, in several batches: until
  /// [#installed], nothing read from them may be served.
  default void installing() {}

  /// Called after a snapshot replaced the spans' content, so that the state is reloaded.
  void installed(long index, long term);

  /// Called when this member starts or stops leading in `term`. The lease comes later.
  void leadershipChanged(long term, boolean leader);

  /// The leader of `term` has applied an entry of its term and holds its first lease; the leases of
  /// earlier terms have ended. [ReplicaGroup#leaseTerm] is present from now on.
  void leaseAcquired(long term);

  /// Called on the apply worker before the range's data is deleted. Later reads of it are not
  /// valid.
  default void leaving() {}

  /// The member was removed from the store.
  void destroyed();
}
