package io.massifdb.server.seam;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/// Monotonic time that includes suspension (F18). The system's counter may stand still while the
/// machine sleeps, so any lead of the wall clock is added; a forward step of the wall clock only
/// ends leases early. Each call reads both clocks, because the first lease check after waking must
/// be right too. Thread-safe.
final class ElapsedTime {
  /// Smaller gaps are ignored. This is less than the margin by which a follower's promise outlasts
  /// a lease.
  private static final long GAP_NANOS = Duration.ofMillis(100).toNanos();

  private static final long CHECK_MILLIS = 20;

  private record Check(long nanos, long wallMillis, long offsetNanos) {}

  private final LongSupplier counter;
  private final LongSupplier wall;
  private final AtomicReference<Check> last;

  ElapsedTime(LongSupplier counterNanos, LongSupplier wallMillis) {
    this.counter = counterNanos;
    this.wall = wallMillis;
    this.last = new AtomicReference<>(new Check(counter.getAsLong(), wall.getAsLong(), 0));
  }

  long nanos() {
    while (true) {
      Check before = Objects.requireNonNull(last.get());
      long wallMillis = wall.getAsLong();
      long nanos = counter.getAsLong();
      long passedMillis = wallMillis - before.wallMillis;
      if (Math.abs(passedMillis) <= CHECK_MILLIS) {
        return nanos + before.offsetNanos;
      }
      // A thread that was delayed between reading the two clocks would mistake the delay for a gap.
      if (wall.getAsLong() - wallMillis <= 1) {
        long gap = TimeUnit.MILLISECONDS.toNanos(passedMillis) - (nanos - before.nanos);
        last.compareAndSet(
            before, new Check(nanos, wallMillis, before.offsetNanos + (gap > GAP_NANOS ? gap : 0)));
      }
    }
  }
}
