package io.massifdb.rangestore.snapshot;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;

/// Limits the rate of a store's outgoing snapshots. Used by one transfer at a time.
public final class SnapshotThrottle {
  private static final double NANOS = 1e9;

  private final Clock clock;
  private final long bytesPerSecond;
  private long freeAtNanos;

  public SnapshotThrottle(Clock clock, long bytesPerSecond) {
    this.clock = clock;
    this.bytesPerSecond = bytesPerSecond;
    this.freeAtNanos = clock.monotonicNanos();
  }

  /// Waits until the earlier bytes fit the rate. Idle time earns no credit.
  public void await(int bytes) throws InterruptedException {
    long now = clock.monotonicNanos();
    if (freeAtNanos - now > 0) {
      clock.sleep(Duration.ofNanos(freeAtNanos - now));
    } else {
      freeAtNanos = now;
    }
    freeAtNanos += (long) (bytes * NANOS / bytesPerSecond);
  }
}
