package io.massifdb.fuzzer.cases;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Counts the cases of a run, and ends it after a number of them or after a time.
public final class Budget {
  private final int cases;
  private final @Nullable Duration time;
  private final long start = System.nanoTime();
  private int taken;

  /// @param time if it is given, the number of cases does not count
  public Budget(int cases, @Nullable Duration time) {
    this.cases = cases;
    this.time = time;
  }

  public boolean hasMore() {
    return time == null ? taken < cases : System.nanoTime() - start < time.toNanos();
  }

  /// Counts one more case, or returns false if the run is over.
  public boolean take() {
    boolean more = hasMore();
    taken += more ? 1 : 0;
    return more;
  }

  /// The first line of a run's summary, such as `seed 1: 40 schemas in 52 s`.
  public String summary(long seed, String unit) {
    return "seed %d: %d %s in %.0f s"
        .formatted(seed, taken, unit, (System.nanoTime() - start) / 1e9);
  }
}
