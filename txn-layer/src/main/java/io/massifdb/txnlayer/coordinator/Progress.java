package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;

/// Tells whether a transaction goes from one statement to the next, rather than waiting for its
/// client or for a lock. Those who wait for a speculative lock or a predicate lock give such a
/// holder more time. Thread-safe.
final class Progress {
  private static final Limits USUAL = new Limits(Duration.ofMillis(250), Duration.ofSeconds(2));

  /// The longer pause also decides a cycle with a usual transaction for the holder of predicates.
  private static final Limits WITH_PREDICATES =
      new Limits(Duration.ofSeconds(1), Duration.ofSeconds(10));

  private final Clock clock;
  private volatile Limits limits = USUAL;
  private volatile long turnBeganAt;
  private volatile long steppedAt;

  /// @param turn without it, a long batch would hold up the writers of every row that it has read
  private record Limits(Duration pause, Duration turn) {}

  Progress(Clock clock) {
    this.clock = clock;
    turnBegins();
  }

  /// Records that the transaction begins, or has got a speculative lock for which it queued.
  void turnBegins() {
    step();
    turnBeganAt = steppedAt;
  }

  void holdsPredicates() {
    if (!limits.equals(WITH_PREDICATES)) {
      limits = WITH_PREDICATES;
      turnBegins();
    }
  }

  /// Records that a statement or the commit begins.
  void step() {
    steppedAt = clock.monotonicNanos();
  }

  boolean isAdvancing() {
    return clock.monotonicNanos() - steppedAt < limits.pause().toNanos() && isInTurn();
  }

  boolean isInTurn() {
    return clock.monotonicNanos() - turnBeganAt < limits.turn().toNanos();
  }
}
