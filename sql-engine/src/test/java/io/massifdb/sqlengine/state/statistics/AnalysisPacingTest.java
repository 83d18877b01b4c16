package io.massifdb.sqlengine.state.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnalysisPacingTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final AnalysisPacing pacing = new AnalysisPacing();

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 9})
  void tablesThatAreAlwaysDueShareAHundredthOfTheTime(int tables) {
    long now = 0;
    long worked = 0;
    while (now < Duration.ofDays(7).toNanos()) {
      for (long table = 1; table <= tables; table++) {
        if (!pacing.isResting(table, now)) {
          long work = 2 * table * SECOND;
          pacing.analyzed(table, now, now + work);
          now += work;
          worked += work;
        }
      }
      now += AnalysisRule.INTERVAL.toNanos();
    }
    assertThat((double) worked / now).isBetween(0.008, 0.0105);
  }

  @Test
  void smallAndLargeTablesDoNotDelayEachOther() {
    pacing.analyzed(1, 0, SECOND / 10);
    pacing.analyzed(2, 0, SECOND);
    pacing.analyzed(3, SECOND, SECOND + SECOND / 10);
    assertThat(pacing.isResting(3, 2 * SECOND)).isFalse();
    assertThat(pacing.isResting(4, 2 * SECOND)).isFalse();
    assertThat(pacing.isResting(2, 100 * SECOND)).isTrue();
    assertThat(pacing.isResting(2, 101 * SECOND)).isFalse();
  }
}
