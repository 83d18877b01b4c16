package io.massifdb.txnlayer.leader;

import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The reply of a service on the system range's leaseholder.
public sealed interface LeaderReply {
  /// Consecutive timestamps, issued to the caller alone, with the evictions that are in force.
  ///
  /// @param pool in which the caller should share its calls from now on
  record Allocated(Timestamp first, int count, Evictions evictions, @Nullable DrawPool pool)
      implements LeaderReply {
    public Allocated(Timestamp first, int count, Evictions evictions) {
      this(first, count, evictions, null);
    }
  }

  /// The waiters that were chosen as deadlock victims.
  record Victims(Set<TransactionId> waiters) implements LeaderReply {}

  /// The oldest timestamp that a live gateway may still read, or null if it is not known yet.
  record OldestNeeded(@Nullable Timestamp at) implements LeaderReply {}

  /// This node does not hold the lease.
  record NotLeader(@Nullable NodeId hint) implements LeaderReply {}

  record Unavailable(String message) implements LeaderReply {}

  /// Tells a caller that has asked the wrong node where the lease may be.
  default LeaderReply hinting(Supplier<@Nullable NodeId> leaderHint) {
    return this instanceof NotLeader ? new NotLeader(leaderHint.get()) : this;
  }
}
