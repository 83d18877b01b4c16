package io.massifdb.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.admission.Pace;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The steps that a clean-up takes in a second of virtual time, where a step lasts 1 ms.
class PaceTest {
  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "n1");
  private final Admission admission =
      new Admission(
          new AdmissionSettings(4, Duration.ofMillis(5), 100, Duration.ofMillis(1)),
          new VirtualClock(timeline, scheduler),
          scheduler);
  private int steps;
  private boolean statementsEnd;
  private boolean cleanUpEnds;

  @AfterEach
  void end() {
    statementsEnd = true;
    cleanUpEnds = true;
    timeline.runFor(Duration.ofSeconds(1));
    admission.close();
  }

  @Test
  void aCleanUpRunsAtFullSpeedOnAnIdleNode() {
    cleanUp(Priority.BACKGROUND);
    assertThat(stepsInASecond()).isGreaterThan(950);
  }

  @Test
  void itRunsAtHalfSpeedBesideShortStatementsAndThenAtFullSpeedAgain() {
    cleanUp(Priority.BACKGROUND);
    statements(Priority.FRESH, 1);
    assertThat(stepsInASecond()).isBetween(450, 550);
    statementsEnd = true;
    assertThat(stepsInASecond()).isGreaterThan(950);
  }

  @Test
  void itRunsAtHalfSpeedBesideOneLongStatement() {
    cleanUp(Priority.BACKGROUND);
    statements(Priority.FRESH, 1_500);
    assertThat(stepsInASecond()).isBetween(450, 550);
  }

  @Test
  void otherBackgroundWorkDoesNotSlowItDown() {
    cleanUp(Priority.BACKGROUND);
    statements(Priority.BACKGROUND, 1);
    assertThat(stepsInASecond()).isGreaterThan(950);
  }

  @Test
  void aStatementThatCleansUpForItselfNeverRests() {
    cleanUp(Priority.FRESH);
    statements(Priority.FRESH, 1);
    assertThat(stepsInASecond()).isGreaterThan(950);
  }

  private int stepsInASecond() {
    steps = 0;
    timeline.runFor(Duration.ofSeconds(1));
    return steps;
  }

  private void cleanUp(Priority priority) {
    scheduler.spawn(
        "clean-up",
        () -> {
          try (Work _ = admission.begin(new Account(priority), StopSignal.NEVER)) {
            for (Pace pace = Pace.begin(); !cleanUpEnds; pace.afterStep()) {
              Work.step();
              steps++;
            }
          }
        });
  }

  private void statements(Priority priority, int stepsOfEach) {
    scheduler.spawn(
        "statements",
        () -> {
          while (!statementsEnd) {
            try (Work _ = admission.begin(new Account(priority), StopSignal.NEVER)) {
              for (int i = 0; i < stepsOfEach; i++) {
                Work.step();
              }
            }
          }
        });
  }
}
