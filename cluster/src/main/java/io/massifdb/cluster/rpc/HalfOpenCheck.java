package io.massifdb.cluster.rpc;

import java.time.Duration;

/// Decides when a connection is half open: a firewall has forgotten it, or its packets take a
/// broken path. TCP would retransmit for a quarter of an hour. The sign is that the member answers
/// on other connections but misses two pings on this one, which a paused node or a cut link never
/// shows. Confined to the connection's event loop.
final class HalfOpenCheck {
  private static final long QUIET_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Duration TIMEOUT = Duration.ofMillis(1_500);
  private static final int MISSES_MAX = 2;

  /// A ping waits behind the data before it, which must leave at least this fast.
  private static final long BYTES_PER_MILLI_MIN = 256;

  private boolean pinging;
  private int misses;

  /// Whether a connection with pending calls should be pinged now.
  boolean isDue(long nowNanos, long heardNanos) {
    if (nowNanos - heardNanos < QUIET_NANOS) {
      misses = 0;
      return false;
    }
    return !pinging;
  }

  /// Notes a ping, and returns its timeout.
  Duration begin(long unsentBytes) {
    pinging = true;
    return TIMEOUT.plusMillis(Math.max(0, unsentBytes) / BYTES_PER_MILLI_MIN);
  }

  /// Notes the end of the ping, and returns whether the connection is half open.
  ///
  /// @param onlyElsewhere whether the member has meanwhile answered, but not on this connection
  boolean end(boolean onlyElsewhere) {
    pinging = false;
    misses = onlyElsewhere ? misses + 1 : 0;
    if (misses < MISSES_MAX) {
      return false;
    }
    misses = 0;
    return true;
  }
}
