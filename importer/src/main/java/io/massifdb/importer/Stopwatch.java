package io.massifdb.importer;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/// The time since a start, for deadlines and for what is done now and then.
public final class Stopwatch {
  private long startNanos = System.nanoTime();

  public boolean isPast(Duration limit) {
    return System.nanoTime() - startNanos >= limit.toNanos();
  }

  /// Starts anew and returns true if the interval has passed.
  boolean isDue(Duration interval) {
    boolean due = isPast(interval);
    if (due) {
      startNanos = System.nanoTime();
    }
    return due;
  }

  String seconds() {
    return String.format(Locale.ROOT, "%.2f s", (System.nanoTime() - startNanos) / 1e9);
  }

  public static void pause(Duration time) {
    LockSupport.parkNanos(time.toNanos());
  }
}
