package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.systemcatalog.state.StatementCost.Totals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The last day of one statement, in slices of time. A slice holds the statement's sums as they
/// were when it began, so a run adds to no second set of counters, and a period is a difference.
///
/// Only the first run in each 30 seconds begins a slice, and it merges older ones. So there are at
/// most about 40, and a period of 5 minutes, an hour or a day includes at most a tenth more than
/// its length. Times are those of the monotonic clock. Not thread-safe.
final class RecentRuns {
  private static final long SLICE_NANOS = Duration.ofSeconds(30).toNanos();
  private static final long FIVE_MINUTES = Duration.ofMinutes(5).toNanos();
  private static final long HOUR = Duration.ofHours(1).toNanos();
  private static final long DAY = Duration.ofDays(1).toNanos();

  /// Oldest first.
  private final List<Slice> slices = new ArrayList<>(1);

  private @Nullable Slice current;

  /// @param calls the runs that succeeded
  /// @param millis of all runs
  record Sums(long calls, long runs, double millis, Totals totals) {
    Sums minus(Sums earlier) {
      return new Sums(
          calls - earlier.calls,
          runs - earlier.runs,
          millis - earlier.millis,
          totals.minus(earlier.totals));
    }
  }

  record Period(Sums sums, long longestNanos) {}

  private static final class Slice {
    final long firstNanos;
    final Sums before;
    long lastNanos;
    long longestNanos;

    Slice(long firstNanos, Sums before) {
      this.firstNanos = firstNanos;
      this.before = before;
      this.lastNanos = firstNanos;
    }

    void include(long endedNanos, long nanos) {
      // Sessions may report their runs out of order.
      lastNanos += Math.max(0, endedNanos - lastNanos);
      longestNanos = Math.max(longestNanos, nanos);
    }
  }

  boolean needsSlice(long nowNanos) {
    return current == null || nowNanos - current.firstNanos >= SLICE_NANOS;
  }

  /// @param sums without the run that is about to be counted
  void beginSlice(long nowNanos, Sums sums) {
    slices.removeIf(slice -> nowNanos - slice.lastNanos > DAY);
    for (int i = slices.size() - 1; i > 0; i--) {
      Slice earlier = slices.get(i - 1);
      Slice later = slices.get(i);
      long age = nowNanos - later.lastNanos;
      long length = age > HOUR ? 2 * HOUR : FIVE_MINUTES;
      if (age > FIVE_MINUTES
          && Math.floorDiv(earlier.firstNanos, length) == Math.floorDiv(later.firstNanos, length)) {
        earlier.include(later.lastNanos, later.longestNanos);
        slices.remove(i);
      }
    }
    current = new Slice(nowNanos, sums);
    slices.add(current);
  }

  /// @param nanos how long the run has taken
  void ran(long endedNanos, long nanos) {
    if (current != null) {
      current.include(endedNanos, nanos);
    }
  }

  /// The slices with a run from `sinceNanos` on; null if there are none.
  ///
  /// @param sums as they are now
  @Nullable Period since(long sinceNanos, Sums sums) {
    Slice first = null;
    long longest = 0;
    for (Slice slice : slices) {
      if (first != null || slice.lastNanos - sinceNanos >= 0) {
        first = first == null ? slice : first;
        longest = Math.max(longest, slice.longestNanos);
      }
    }
    return first == null ? null : new Period(sums.minus(first.before), longest);
  }

  int size() {
    return slices.size();
  }
}
