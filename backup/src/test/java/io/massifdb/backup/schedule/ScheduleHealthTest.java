package io.massifdb.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.backup.schedule.ScheduleState.Result;
import io.massifdb.backup.schedule.ScheduleState.Run;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleHealthTest {
  private static final long DUE = 1_000_000;
  private static final long LATE = DUE + 300_001;
  private static final ScheduleState NEW = ScheduleState.firstRunAt(DUE);

  @Test
  void aRunIsOverdueAfterFiveMinutesAlsoWhileTheLastOneGoesOn() {
    assertThat(ScheduleHealth.of(NEW, LATE - 1)).isEqualTo(ScheduleHealth.OK);
    assertThat(ScheduleHealth.of(NEW, LATE)).isEqualTo(ScheduleHealth.OVERDUE);
    assertThat(ScheduleHealth.of(NEW.started(new Run(1, "a", "a")), LATE))
        .isEqualTo(ScheduleHealth.OVERDUE);
    assertThat(ScheduleHealth.of(NEW.withPaused(true), LATE)).isEqualTo(ScheduleHealth.PAUSED);
  }

  @Test
  void aScheduleFailsUntilARunSucceedsOrItIsPaused() {
    for (String status : List.of("failed", "canceled", "unknown")) {
      ScheduleState failed = NEW.failed(new Result(1, 1, status, ""), false);
      assertThat(ScheduleHealth.of(failed, LATE)).isEqualTo(ScheduleHealth.FAILING);
      assertThat(ScheduleHealth.of(failed.started(new Run(2, "a", "a")), DUE))
          .isEqualTo(ScheduleHealth.FAILING);
      assertThat(ScheduleHealth.of(failed.withPaused(true), DUE)).isEqualTo(ScheduleHealth.PAUSED);
      assertThat(
              ScheduleHealth.of(failed.succeeded(new Result(2, 2, "succeeded", ""), "a", 2), DUE))
          .isEqualTo(ScheduleHealth.OK);
    }
  }
}
