package io.massifdb.txnlayer.speculation;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/// What all reads of one table learn together, because the trouble of one is soon that of the
/// others. Times are on the monotonic clock. Thread-safe; `cycles` is guarded by `lock`.
public final class TableProfile {
  /// One cycle offsets this many granted locks, so the third in a short time takes effect.
  private static final int CYCLE_WEIGHT = 32;

  private static final int CYCLES_MAX = 2 * CYCLE_WEIGHT;
  private static final long GATED_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long NEWS_NANOS = Duration.ofMinutes(1).toNanos();
  private static final long FRAGILE_NANOS = Duration.ofMinutes(10).toNanos();

  private final ReentrantLock lock = new ReentrantLock();
  private volatile long gatedUntil;
  private volatile long failedAt;

  /// Starts at its limit, so that a single cycle among the first locks turns the gate on.
  private int cycles = CYCLES_MAX + CYCLE_WEIGHT / 2;

  public TableProfile(long now) {
    gatedUntil = now;
    failedAt = now - FRAGILE_NANOS;
  }

  /// Whether transactions must queue at the table's gate key, because they have recently waited in
  /// cycles.
  public boolean isGated(long now) {
    return now - gatedUntil < 0;
  }

  /// Whether a change of these rows has recently failed a client that had read them.
  public boolean isFragile(long now) {
    return now - failedAt < FRAGILE_NANOS;
  }

  /// Returns whether that is news. Further failures within a minute are not.
  public boolean failedClient(long now) {
    boolean isNews = now - failedAt >= NEWS_NANOS;
    if (isNews) {
      failedAt = now;
    }
    return isNews;
  }

  void granted() {
    lock.lock();
    try {
      cycles = Math.max(0, cycles - 1);
    } finally {
      lock.unlock();
    }
  }

  /// Returns whether this cycle has turned the gate on.
  boolean metCycle(long now) {
    lock.lock();
    try {
      boolean gates = cycles + CYCLE_WEIGHT > CYCLES_MAX;
      cycles = Math.min(cycles + CYCLE_WEIGHT, CYCLES_MAX);
      if (gates) {
        gatedUntil = now + GATED_NANOS;
      }
      return gates;
    } finally {
      lock.unlock();
    }
  }
}
