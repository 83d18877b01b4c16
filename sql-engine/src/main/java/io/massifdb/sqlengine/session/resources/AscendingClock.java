package io.massifdb.sqlengine.session.resources;

import io.massifdb.kvapi.seam.Clock;

/// The wall clock as one session's time-ordered UUIDs see it. Its readings rise even if the clock
/// stands still or is set back.
final class AscendingClock {
  private final Clock clock;
  private long lastNanos;

  AscendingClock(Clock clock) {
    this.clock = clock;
  }

  long next(long stepNanos) {
    lastNanos = Math.max(clock.wallMillis() * 1_000_000, lastNanos + stepNanos);
    return lastNanos;
  }
}
