package io.massifdb.rangestore.replication;

import io.massifdb.raft.ConfigurationState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/// Computes until when no other leader can be elected. Every append and heartbeat carries the time
/// at which it was sent. A member that answers received it later, and then promises not to vote for
/// another candidate for a while. So the lease is safe for its length after the latest time that a
/// quorum of every active configuration has acknowledged.
public final class LeaseTracker {
  public static final long NEVER = Long.MIN_VALUE;

  private final long self;
  private final Map<Long, Long> acknowledged = new HashMap<>();
  private long term;

  public LeaseTracker(long self) {
    this.self = self;
  }

  /// Forgets all acknowledgements if the term has changed.
  public void enter(long newTerm) {
    if (newTerm != term) {
      term = newTerm;
      acknowledged.clear();
    }
  }

  public void acknowledge(long member, long stampNanos) {
    acknowledged.merge(member, stampNanos, Math::max);
  }

  /// The latest moment that a quorum acknowledged, or [#NEVER].
  public long quorumNanos(ConfigurationState configuration, long nowNanos) {
    return quorumNanos(
        configuration,
        member -> member == self ? nowNanos : acknowledged.getOrDefault(member, NEVER));
  }

  public static long quorumNanos(
      ConfigurationState configuration, LongUnaryOperator acknowledgedBy) {
    long incoming = majorityNanos(configuration.voters(), acknowledgedBy);
    return configuration.isJoint()
        ? Math.min(incoming, majorityNanos(configuration.votersOutgoing(), acknowledgedBy))
        : incoming;
  }

  private static long majorityNanos(List<Long> voters, LongUnaryOperator acknowledgedBy) {
    if (voters.isEmpty()) {
      return NEVER;
    }
    long[] stamps = new long[voters.size()];
    Arrays.setAll(stamps, i -> acknowledgedBy.applyAsLong(voters.get(i)));
    Arrays.sort(stamps);
    return stamps[stamps.length - (stamps.length / 2 + 1)];
  }
}
