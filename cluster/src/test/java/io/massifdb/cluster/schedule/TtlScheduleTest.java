package io.massifdb.cluster.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TtlScheduleTest {
  /// The manual promises these delays.
  @Test
  void aShortPeriodIsDueAtEachRoundButTheOneThatAdoptsIt() {
    long round = 5_000;
    TtlSchedule adopted = TtlSchedule.idle(1).following("@every 1s", round);
    assertThat(adopted.isDue(round)).isFalse();
    assertThat(adopted.following("@every 1s", 2 * round).isDue(2 * round)).isTrue();

    TtlSchedule started = adopted.started(7, 2 * round);
    assertThat(started.isDue(2 * round)).isFalse();
    assertThat(started.isDue(3 * round)).isTrue();
  }
}
