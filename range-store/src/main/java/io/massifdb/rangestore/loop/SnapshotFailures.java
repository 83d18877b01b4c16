package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs once that the snapshots of a range to a peer fail, and once that one arrived after all.
/// Raft retries at every heartbeat, so a line for each failure would flood the log. Confined to the
/// loop's thread.
final class SnapshotFailures {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFailures.class);

  /// A peer that has not yet applied a split or a merge refuses snapshots for a moment.
  private static final long REFUSAL_GRACE_NANOS = Duration.ofSeconds(10).toNanos();

  private record Target(RangeId range, NodeId peer) {}

  private record Failing(long sinceNanos, boolean logged) {}

  private final Map<Target, Failing> failing = new HashMap<>();

  /// Returns whether it logged the failure.
  boolean failed(RangeId range, NodeId peer, String cause, long nowNanos) {
    Target target = new Target(range, peer);
    Failing before = failing.getOrDefault(target, new Failing(nowNanos, false));
    boolean mayPass =
        cause.startsWith(SnapshotReceiver.NOT_ADMITTED)
            && nowNanos - before.sinceNanos < REFUSAL_GRACE_NANOS;
    boolean logs = !before.logged && !mayPass;
    if (logs) {
      LOG.warn(
          "snapshot failed and will be retried: range={} peer={} cause={}", range, peer, cause);
    }
    failing.put(target, new Failing(before.sinceNanos, before.logged || logs));
    return logs;
  }

  void succeeded(RangeId range, NodeId peer) {
    Failing before = failing.remove(new Target(range, peer));
    if (before != null && before.logged) {
      LOG.info("snapshot arrived after earlier failures: range={} peer={}", range, peer);
    }
  }

  void forget(RangeId range) {
    failing.keySet().removeIf(target -> target.range.equals(range));
  }
}
