package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.NodeId;
import io.massifdb.txnlayer.oracle.IssuedTimestamps;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the node that needs the timestamp oracle most. A leaseholder allocates a timestamp for
/// nearly every transaction that begins at its ranges, which costs no message on the oracle's own
/// node. Another node qualifies if it allocates many timestamps, clearly more than the oracle's
/// node, in two consecutive samples.
///
/// This converges. Gateways on the oracle's node allocate for themselves, and the others leave it
/// to the leaseholder. So a node that gains the oracle allocates at least as many as before, and
/// the node that lost it only as many as its leases need, which was fewer. Confined to the
/// allocator's thread.
final class OracleDemand {
  /// Moving the oracle stalls all nodes for some milliseconds, which a lower rate does not repay.
  private static final long PER_SECOND_MIN = 100;

  private static final double TIMES_MORE = 1.25;

  /// Counts that differ from those thresholds by this factor leave no doubt.
  private static final double FAR = 2;

  /// An idle cluster's background work allocates at most this many timestamps per second.
  private static final long IN_USE_PER_SECOND = 10;

  private boolean isInUse;
  private IssuedTimestamps before = new IssuedTimestamps(0, Map.of());
  private long beforeNanos;
  private @Nullable NodeId seen;
  private @Nullable NodeId target;
  private boolean isClear;
  private double elsewherePerSecond;

  /// Returns the node that the oracle should move to, or null if it should stay.
  ///
  /// @param issued totals since the node started
  @Nullable NodeId sample(IssuedTimestamps issued, long nowNanos) {
    long seconds = Math.max(1, (nowNanos - beforeNanos) / 1_000_000_000);
    Map<NodeId, Long> counts = new TreeMap<>();
    issued
        .elsewhere()
        .forEach(
            (node, count) -> counts.put(node, count - before.elsewhere().getOrDefault(node, 0L)));
    double enough =
        Math.max(TIMES_MORE * (issued.here() - before.here()), (double) PER_SECOND_MIN * seconds);
    NodeId most =
        counts.entrySet().stream()
            .filter(entry -> entry.getValue() > enough)
            .max(Comparator.comparingLong(Map.Entry::getValue))
            .map(Map.Entry::getKey)
            .orElse(null);
    isInUse =
        issued.here() - before.here() + counts.values().stream().mapToLong(Long::longValue).sum()
            > IN_USE_PER_SECOND * seconds;
    elsewherePerSecond =
        counts.values().stream().mapToLong(Long::longValue).sum()
            * 1e9
            / Math.max(1, nowNanos - beforeNanos);
    boolean again = most != null && most.equals(seen);
    before = issued;
    beforeNanos = nowNanos;
    seen = most;
    target = again ? most : null;
    long highest = counts.values().stream().mapToLong(Long::longValue).max().orElse(0);
    isClear = again ? highest > enough * FAR : highest < enough / FAR;
    return target;
  }

  /// What the last [#sample] returned.
  @Nullable NodeId target() {
    return target;
  }

  /// The timestamps that all other nodes drew in a second of the last sample.
  double elsewherePerSecond() {
    return elsewherePerSecond;
  }

  /// Whether the last sample lay far from the thresholds.
  boolean isClear() {
    return isClear;
  }

  /// Whether the last sample showed client activity.
  boolean isInUse() {
    return isInUse;
  }
}
