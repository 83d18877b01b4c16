package io.massifdb.kvapi.task;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;

/// The end of a budget on this node's monotonic clock. Thread-safe.
public final class Deadline {
  private final Clock clock;
  private final long budgetNanos;
  private volatile long endNanos;

  private Deadline(Clock clock, long budgetNanos) {
    this.clock = clock;
    this.budgetNanos = budgetNanos;
    this.endNanos = clock.monotonicNanos() + budgetNanos;
  }

  public static Deadline in(Clock clock, Duration budget) {
    long nanos = budget.compareTo(Duration.ofDays(1_000)) > 0 ? 1L << 60 : budget.toNanos();
    return new Deadline(clock, nanos);
  }

  /// Restarts the whole budget, after a part of the call has succeeded.
  public void renew() {
    endNanos = clock.monotonicNanos() + budgetNanos;
  }

  /// Zero when it has passed.
  public Duration remaining() {
    return Duration.ofNanos(Math.max(0, endNanos - clock.monotonicNanos()));
  }

  public boolean hasPassed() {
    return endNanos - clock.monotonicNanos() <= 0;
  }

  public Duration remainingUpTo(Duration limit) {
    Duration remaining = remaining();
    return remaining.compareTo(limit) < 0 ? remaining : limit;
  }

  /// The longer of what remains and `floor`.
  public Duration remainingAtLeast(Duration floor) {
    Duration remaining = remaining();
    return remaining.compareTo(floor) > 0 ? remaining : floor;
  }

  public Clock clock() {
    return clock;
  }
}
