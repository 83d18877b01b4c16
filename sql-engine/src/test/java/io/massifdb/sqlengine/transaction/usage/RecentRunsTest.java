package io.massifdb.sqlengine.transaction.usage;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.systemcatalog.state.StatementCost.Totals;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecentRunsTest {
  private static final long SECOND = 1_000_000_000;

  /// The monotonic clock may be negative.
  private static final long ORIGIN = -100_000 * SECOND;

  private final RecentRuns recent = new RecentRuns();
  private long runs;

  private RecentRuns.Sums sums() {
    return new RecentRuns.Sums(runs, runs, 2.0 * runs, new Totals(3 * runs, 0, 0, 0, 0, 0, 0));
  }

  private void run(long second, long nanos) {
    long now = ORIGIN + second * SECOND;
    if (recent.needsSlice(now)) {
      recent.beginSlice(now, sums());
    }
    recent.ran(now, nanos);
    runs++;
  }

  private RecentRuns.@Nullable Period since(long second) {
    return recent.since(ORIGIN + second * SECOND, sums());
  }

  @Test
  void aPeriodHasOnlyItsOwnRunsAndTheirLongest() {
    run(0, 900);
    run(1000, 5);
    run(1001, 7);

    assertThat(since(701))
        .isEqualTo(
            new RecentRuns.Period(
                new RecentRuns.Sums(2, 2, 4, new Totals(6, 0, 0, 0, 0, 0, 0)), 7));
    assertThat(since(0)).isEqualTo(new RecentRuns.Period(sums(), 900));
    assertThat(since(1002)).isNull();
  }

  @Test
  void daysOfRunsKeepFewSlicesAndEachPeriodIsAtMostATenthTooLong() {
    for (long second = 0; second < 3 * 86_400; second++) {
      run(second, 1);
      if (second > 86_400 && second % 97 == 0) {
        assertThat(recent.size()).isLessThanOrEqualTo(42);
        for (long period : new long[] {300, 3600, 86_400}) {
          assertThat(requireNonNull(since(second - period)).sums().runs())
              .isBetween(period, period * 11 / 10 + 1);
        }
      }
    }
  }
}
