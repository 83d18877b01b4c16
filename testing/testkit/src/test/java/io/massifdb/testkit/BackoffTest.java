package io.massifdb.testkit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.admission.AdmittingClock;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Retry policies in virtual time.
class BackoffTest implements Clock.Observer {
  private final Timeline timeline = new Timeline(new SeededRandom(5));
  private final SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "n1");
  private final Clock clock = new AdmittingClock(new VirtualClock(timeline, scheduler), this);
  private final List<String> observed = new ArrayList<>();
  private final List<Long> seconds = new ArrayList<>();
  private final Backoff backoff = Backoff.exponential("test", ofSeconds(1), ofSeconds(5));

  private void noteTime() {
    seconds.add(Duration.ofNanos(clock.monotonicNanos()).toSeconds());
  }

  @Override
  public void retried(String policy) {
    observed.add(policy);
  }

  @Test
  void pausesDoubleUpToTheLongestAndAreCounted() throws InterruptedException {
    backoff.await(
        clock,
        () -> {
          noteTime();
          return seconds.size() == 6;
        });
    assertThat(seconds).containsExactly(0L, 1L, 3L, 7L, 12L, 17L);
    assertThat(observed).hasSize(5).containsOnly("test");
    assertThat(backoff.delay().apply(Integer.MAX_VALUE)).isEqualTo(ofSeconds(5));
  }

  @Test
  void theLastLookIsAtTheDeadline() throws InterruptedException {
    assertThat(
            backoff.await(
                Deadline.in(clock, ofSeconds(4)),
                () -> {
                  noteTime();
                  return false;
                }))
        .isFalse();
    assertThat(seconds).containsExactly(0L, 1L, 3L, 4L);
  }

  @Test
  void anInterruptedPauseKeepsTheFlag() {
    List<Boolean> pausedAndFlag = new ArrayList<>();
    var thread =
        scheduler.spawn(
            "caller",
            () -> {
              pausedAndFlag.add(backoff.tryPause(clock, 4));
              pausedAndFlag.add(Thread.currentThread().isInterrupted());
            });
    timeline.runFor(ofSeconds(1));
    thread.interrupt();
    timeline.runFor(ofSeconds(1));
    assertThat(pausedAndFlag).containsExactly(false, true);
  }
}
