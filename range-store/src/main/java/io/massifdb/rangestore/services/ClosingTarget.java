package io.massifdb.rangestore.services;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.TimestampSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/// The timestamp up to which a store's ranges may close: an oracle timestamp minus the lag. It
/// advances once per period, and only if a range has proposed something since. Idle ranges are
/// closed on demand. Thread-safe.
public final class ClosingTarget {
  private final AtomicReference<Timestamp> target = new AtomicReference<>(Timestamp.ZERO);
  private final AtomicBoolean active = new AtomicBoolean();
  private final TimestampSource timestamps;
  private final long lagMillis;

  public ClosingTarget(TimestampSource timestamps, Duration lag) {
    this.timestamps = timestamps;
    lagMillis = lag.toMillis();
  }

  public Timestamp get() {
    return target.get();
  }

  /// Called for each proposal.
  public void noteActivity() {
    if (!active.get()) {
      active.set(true);
    }
  }

  /// Was anything proposed since the last call?
  public boolean takeActivity() {
    return active.getAndSet(false);
  }

  /// Advances the target from a fresh oracle timestamp.
  ///
  /// @throws io.massifdb.kvapi.port.TimestampUnavailableException if the oracle did not answer in
  ///   time
  public Timestamp advance(Duration budget) {
    Timestamp allocated = timestamps.allocatePatiently(budget).minusMillis(lagMillis);
    return target.accumulateAndGet(allocated, Timestamp::max);
  }
}
