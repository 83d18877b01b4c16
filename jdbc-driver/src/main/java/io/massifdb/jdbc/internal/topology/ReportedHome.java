package io.massifdb.jdbc.internal.topology;

import java.util.concurrent.TimeUnit;

/// The home node of a database, as servers send it in the parameter `massif.home`. Thread safe.
final class ReportedHome {
  /// Nodes learn of a change at different times, so their reports must agree for this long.
  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private String settled = "";
  private String latest = "";
  private long latestNanos;

  synchronized void heard(String node, long now) {
    if (!node.equals(latest)) {
      latest = node;
      latestNanos = now;
    } else if (now - latestNanos >= SETTLE_NANOS) {
      settled = node;
    }
  }

  /// Returns the home node's id; empty for none.
  synchronized String node() {
    return settled;
  }
}
