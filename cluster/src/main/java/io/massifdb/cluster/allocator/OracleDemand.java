package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.NodeId;
import io.massifdb.txnlayer.oracle.DrawnTimestamps;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which node needs the timestamp oracle most: a leaseholder draws one for nearly every transaction
 * that begins at its ranges, and a draw on the oracle's own node costs no message. Another node
 * counts when it draws clearly more than the oracle's, not few, and at two looks in a row.
 *
 * <p>That comes to rest. Gateways beside the oracle draw for themselves, the others leave it to the
 * leaseholder; so a node that has the oracle draws at least as many as it did before, and the one
 * that lost it no more than its leases ask for, which were fewer. Confined to the allocator's
 * thread.
 */
final class OracleDemand {
  /** The oracle's move costs everybody some milliseconds: fewer draws are not worth it. */
  private static final long PER_SECOND_MIN = 100;

  private static final double TIMES_MORE = 1.25;

  /** More draws per second than this are not the upkeep of an idle cluster. */
  private static final long IN_USE_PER_SECOND = 10;

  private boolean isInUse;
  private DrawnTimestamps before = new DrawnTimestamps(0, Map.of());
  private long beforeNanos;
  private @Nullable NodeId seen;

  /**
   * @param drawn since the start
   * @return null: the oracle is well where it is
   */
  @Nullable NodeId look(DrawnTimestamps drawn, long nowNanos) {
    long seconds = Math.max(1, (nowNanos - beforeNanos) / 1_000_000_000);
    Map<NodeId, Long> draws = new TreeMap<>();
    drawn
        .elsewhere()
        .forEach(
            (node, count) -> draws.put(node, count - before.elsewhere().getOrDefault(node, 0L)));
    double enough =
        Math.max(TIMES_MORE * (drawn.here() - before.here()), (double) PER_SECOND_MIN * seconds);
    NodeId most =
        draws.entrySet().stream()
            .filter(entry -> entry.getValue() > enough)
            .max(Comparator.comparingLong(Map.Entry::getValue))
            .map(Map.Entry::getKey)
            .orElse(null);
    isInUse =
        drawn.here() - before.here() + draws.values().stream().mapToLong(Long::longValue).sum()
            > IN_USE_PER_SECOND * seconds;
    boolean again = most != null && most.equals(seen);
    before = drawn;
    beforeNanos = nowNanos;
    seen = most;
    return again ? most : null;
  }

  /** Whether clients were at work before the last look. */
  boolean isInUse() {
    return isInUse;
  }
}
