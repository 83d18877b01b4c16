package io.massifdb.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.admission.AdmittingClock;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.PeriodicTask;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Periodic tasks in virtual time.
class PeriodicTaskTest implements Clock.Observer {
  private final Timeline timeline = new Timeline(new SeededRandom(5));
  private final SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "n1");
  private final Clock clock = new AdmittingClock(new VirtualClock(timeline, scheduler), this);
  private final List<String> observed = new ArrayList<>();
  private final List<Long> seconds = new ArrayList<>();
  private final List<Exception> logged = new ArrayList<>();
  private Duration interval = ofSeconds(10);

  private void noteTime() {
    seconds.add(Duration.ofNanos(clock.monotonicNanos()).toSeconds());
  }

  @Override
  public void taskRan(String task, long nanos, boolean failed) {
    observed.add(task + (failed ? " failed after " : " ran for ") + Duration.ofNanos(nanos));
  }

  private PeriodicTask task(PeriodicTask.Step step) {
    return new PeriodicTask(
        "test",
        clock,
        () -> interval,
        () -> {
          noteTime();
          step.run();
        },
        logged::add);
  }

  @Test
  void theIntervalCountsFromTheEndOfARunAndIsReadEachTime() {
    task(() -> clock.sleep(ofSeconds(3))).start(scheduler);
    timeline.runFor(ofSeconds(24));
    interval = ofSeconds(1);
    timeline.runFor(ofSeconds(8));
    assertThat(seconds).containsExactly(10L, 23L, 27L, 31L);
    assertThat(observed).hasSize(3).containsOnly("test ran for PT3S");
  }

  @Test
  void aWakeEndsThePauseAndItsTimer() {
    PeriodicTask task = task(() -> {});
    task.wake();
    task.start(scheduler);
    timeline.runFor(ofSeconds(4));
    task.wake();
    timeline.runFor(ofSeconds(15));
    assertThat(seconds).containsExactly(0L, 4L, 14L);
  }

  @Test
  void wakesDuringARunCauseOneMoreRunAfterIt() {
    PeriodicTask task = task(() -> clock.sleep(ofSeconds(3)));
    task.start(scheduler);
    timeline.runFor(ofSeconds(11));
    task.wake();
    task.wake();
    timeline.runFor(ofSeconds(16));
    assertThat(seconds).containsExactly(10L, 13L, 26L);
  }

  @Test
  void aFailureIsLoggedAndCountedAndTheTaskGoesOn() {
    task(
            () -> {
              if (seconds.size() == 1) {
                throw new IllegalStateException("first");
              }
              if (seconds.size() == 2) {
                throw new IOException("second");
              }
            })
        .retryAfter(ofSeconds(2))
        .start(scheduler);
    timeline.runFor(ofSeconds(25));
    assertThat(seconds).containsExactly(10L, 12L, 14L, 24L);
    assertThat(logged).extracting(Exception::getMessage).containsExactly("first", "second");
    assertThat(observed)
        .startsWith("test failed after PT0S", "test failed after PT0S", "test ran for PT0S");
  }

  @Test
  void aTaskKeepsItsOwnThreadUntilItIsClosed() {
    List<Thread> threads = new ArrayList<>();
    PeriodicTask task = task(() -> threads.add(Thread.currentThread()));
    task.startOnOwnThread(scheduler);
    timeline.runFor(ofSeconds(24));
    task.wake();
    timeline.runFor(ofSeconds(1));
    assertThat(seconds).containsExactly(10L, 20L, 24L);
    assertThat(threads).containsOnly(threads.getFirst()).allMatch(Thread::isAlive);

    task.close();
    timeline.runFor(ofSeconds(60));
    assertThat(threads).hasSize(3).noneMatch(Thread::isAlive);
    scheduler.rethrowFailure();
  }

  @Test
  void aClosedTaskNeitherRunsNorLogs() {
    PeriodicTask pausing = task(() -> {});
    PeriodicTask running =
        task(() -> {
          clock.sleep(ofSeconds(3));
          throw new IllegalStateException("its owner has closed what it uses");
        });
    pausing.start(scheduler);
    running.start(scheduler);
    timeline.runFor(ofSeconds(11));
    pausing.close();
    running.close();
    pausing.wake();
    timeline.runFor(ofSeconds(60));
    assertThat(seconds).containsExactly(10L, 10L);
    assertThat(logged).isEmpty();
  }

  @Test
  void anInterruptionOrAnErrorEndsTheTask() {
    task(
            () -> {
              throw new InterruptedException();
            })
        .start(scheduler);
    timeline.runFor(ofSeconds(60));
    task(
            () -> {
              throw new AssertionError("broken");
            })
        .start(scheduler);
    timeline.runFor(ofSeconds(60));
    assertThat(seconds).containsExactly(10L, 70L);
    assertThat(logged).isEmpty();
    assertThat(scheduler.failure()).hasMessageContaining("broken");
  }
}
