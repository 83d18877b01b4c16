package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.systemcatalog.state.Timing;

/// A mutable accumulator for a [Timing]. Not thread-safe.
final class Durations {
  private static final double NANOS_PER_MILLI = 1e6;

  private long count;
  private double total;
  private double min;
  private double max;
  private double squares;

  void add(long nanos) {
    double millis = nanos / NANOS_PER_MILLI;
    min = count++ == 0 ? millis : Math.min(min, millis);
    max = Math.max(max, millis);
    total += millis;
    squares += millis * millis;
  }

  void extend(long beforeNanos, long moreNanos) {
    if (count == 0) {
      return;
    }
    double before = beforeNanos / NANOS_PER_MILLI;
    double after = (beforeNanos + moreNanos) / NANOS_PER_MILLI;
    total += after - before;
    squares += after * after - before * before;
    max = Math.max(Math.max(max, after), total / count);
    min = count == 1 ? total : min;
  }

  boolean isEmpty() {
    return count == 0;
  }

  Timing timing() {
    return new Timing(count, total, min, max, squares);
  }
}
