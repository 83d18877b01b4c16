package io.massifdb.rangestore.loop;

import io.massifdb.raft.Message;
import io.massifdb.raft.RaftNode;
import io.massifdb.raft.Role;
import io.massifdb.rangestore.replication.LeaseTracker;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The lease of a group's leader. The loop extends it, and any thread may read it.
final class GroupLease {
  /// Compared by identity; see [#termAt].
  private abstract static sealed class Lease {
    final long term;

    Lease(long term) {
      this.term = term;
    }
  }

  private static final class Until extends Lease {
    final long endNanos;

    Until(long term, long endNanos) {
      super(term);
      this.endNanos = endNanos;
    }
  }

  private static final class WhileAsleep extends Lease {
    final SleepingLease consents;

    WhileAsleep(long term, SleepingLease consents) {
      super(term);
      this.consents = consents;
    }
  }

  private final LeaseTracker tracker;
  private final Duration length;
  private long announcedTerm;
  private volatile @Nullable Lease lease;
  private volatile boolean suspended;

  GroupLease(long self, Duration length) {
    this.tracker = new LeaseTracker(self);
    this.length = length;
  }

  /// The term of a lease that is valid at the moment.
  OptionalLong termAt(long nowNanos) {
    while (true) {
      Lease held = lease;
      if (held == null || suspended || nowNanos - endNanos(held, nowNanos) >= 0) {
        return OptionalLong.empty();
      }
      // The loop wakes a group, which replaces its lease, before it publishes a beat that no longer
      // counts for that group. So the end computed above is valid if the lease object is unchanged.
      if (held instanceof Until || held == lease) {
        return OptionalLong.of(held.term);
      }
    }
  }

  private long endNanos(Lease held, long nowNanos) {
    return switch (held) {
      case Until until -> until.endNanos;
      case WhileAsleep asleep -> endAfter(asleep.consents.quorumNanos(nowNanos), nowNanos);
    };
  }

  /// Without an acknowledged quorum, the lease has already ended.
  private long endAfter(long quorumNanos, long nowNanos) {
    return quorumNanos == LeaseTracker.NEVER ? nowNanos : quorumNanos + length.toNanos();
  }

  /// Hides the lease until [#resume]. Any thread may call it.
  void suspend() {
    suspended = true;
  }

  void resume() {
    suspended = false;
  }

  void drop() {
    lease = null;
  }

  /// Records the stamp in a member's response as the last time that it was known to follow.
  void acknowledge(Message message, RaftNode node) {
    if (message.term() != node.term() || node.role() != Role.LEADER) {
      return;
    }
    tracker.enter(node.term());
    switch (message) {
      case Message.AppendResponse response when response.stamp() != 0 ->
          tracker.acknowledge(response.from(), response.stamp());
      case Message.HeartbeatResponse response when response.stamp() != 0 ->
          tracker.acknowledge(response.from(), response.stamp());
      default -> {}
    }
  }

  /// Whether the first lease of the term was announced.
  boolean isAnnounced(long term) {
    return announcedTerm == term;
  }

  /// Extends the lease of a leader that may serve.
  ///
  /// @return whether this is the first valid lease of the term
  boolean extend(RaftNode node, long nowNanos) {
    long term = node.term();
    tracker.enter(term);
    long quorum = tracker.quorumNanos(node.configuration(), nowNanos);
    if (quorum == LeaseTracker.NEVER) {
      return false;
    }
    long end = quorum + length.toNanos();
    lease = new Until(term, end);
    if (end <= nowNanos || announcedTerm == term) {
      return false;
    }
    announcedTerm = term;
    return true;
  }

  /// Lets the beats between stores extend the lease.
  void sleep(long term, SleepingLease consents) {
    lease = new WhileAsleep(term, consents);
  }

  /// Lets the group's own messages extend the lease again. Beats acknowledged so far still count.
  void wake(RaftNode node, SleepingLease consents, long nowNanos) {
    if (node.role() != Role.LEADER) {
      lease = null;
      return;
    }
    tracker.enter(node.term());
    consents
        .consents()
        .forEach((member, consent) ->
            tracker.acknowledge(member, consent.latestStamp(consents.sinceStamp())));
    extend(node, nowNanos);
  }
}
