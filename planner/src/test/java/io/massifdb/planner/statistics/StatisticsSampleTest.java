package io.massifdb.planner.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.massifdb.expression.type.SqlType;
import io.massifdb.testkit.SeededRandom;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatisticsSampleTest {
  /// The ranks are 2.5, 1, 2.5, 5 and 4, whose correlation with 1 to 5 is 7 / sqrt(95).
  @Test
  void equalValuesShareTheirRankAndNullsHaveNoPlace() {
    StatisticsSample sample =
        new StatisticsSample(List.of(1), List.of(SqlType.TEXT), new SeededRandom(1));
    for (String value : new String[] {"b", null, "a", "b", "dd", null, "c"}) {
      assertThat(sample.wants()).isTrue();
      sample.take(new Object[] {value});
    }
    assertThat(sample.statistics().column(1).correlation())
        .isCloseTo(7 / Math.sqrt(95), within(1e-12));
  }

  @Test
  void aLargeTableIsSampledEvenlyFromFewOfItsRows() {
    int rows = 300_000;
    StatisticsSample sample =
        new StatisticsSample(List.of(1), List.of(SqlType.INT8), new SeededRandom(1));
    int taken = 0;
    for (long row = 0; row < rows; row++) {
      if (sample.wants()) {
        sample.take(new Object[] {row * 10 / rows});
        taken++;
      }
    }
    // A reservoir of k takes k * (1 + ln(n / k)) of n rows.
    assertThat(taken).isBetween(97_000, 101_000);
    TableStatistics statistics = sample.statistics();
    assertThat(statistics.rows()).isEqualTo(rows);
    assertThat(statistics.column(1).correlation()).isGreaterThan(0.99);
    assertThat(statistics.column(1).common())
        .hasSize(10)
        .allSatisfy(it -> assertThat(it.fraction()).isCloseTo(0.1, within(0.01)));
  }
}
