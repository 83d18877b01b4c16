package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;

/// Tells whether a transaction goes from one statement to the next, rather than waiting for its
/// client or for a lock. Those who queue for a speculative lock give such a holder more time.
/// Thread-safe.
final class Progress {
  private static final long PAUSE_NANOS_MAX = Duration.ofMillis(250).toNanos();

  /// Without this limit a long batch would hold up the writers of every row that it has read.
  private static final long TURN_NANOS_MAX = Duration.ofSeconds(2).toNanos();

  private final Clock clock;
  private volatile long turnBeganAt;
  private volatile long steppedAt;

  Progress(Clock clock) {
    this.clock = clock;
    turnBegins();
  }

  /// Records that the transaction begins, or has got a speculative lock for which it queued.
  void turnBegins() {
    step();
    turnBeganAt = steppedAt;
  }

  /// Records that a statement or the commit begins.
  void step() {
    steppedAt = clock.monotonicNanos();
  }

  boolean isAdvancing() {
    long now = clock.monotonicNanos();
    return now - steppedAt < PAUSE_NANOS_MAX && now - turnBeganAt < TURN_NANOS_MAX;
  }
}
