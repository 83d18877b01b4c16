package io.massifdb.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Admission control in virtual time: a step takes 1 ms, a slice 5 ms.
class AdmissionTest {
  private static final Priority LONG = new Priority(false, Duration.ofMinutes(1).toNanos());
  private static final int FOR_EVER = Integer.MAX_VALUE;

  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "n1");
  private final VirtualClock clock = new VirtualClock(timeline, scheduler);
  private Admission admission = admission(1, 1_000);

  private final class Task implements StopSignal {
    int steps;
    boolean done;
    @Nullable RuntimeException stop;
    @Nullable RuntimeException failure;

    @Override
    public @Nullable RuntimeException reason() {
      return stop;
    }

    @Override
    public RuntimeException refusal(int waiting) {
      return new IllegalStateException("refused");
    }

    void compute(int count) {
      for (int i = 0; i < count; i++) {
        Work.step();
        steps++;
      }
    }

    Task start(Account account, Runnable body) {
      scheduler.spawn(
          "task",
          () -> {
            try (Work _ = admission.begin(account, this)) {
              body.run();
              done = true;
            } catch (IllegalStateException e) {
              failure = e;
            }
          });
      return this;
    }
  }

  private Admission admission(int slots, int queueLimit) {
    return new Admission(
        new AdmissionSettings(slots, Duration.ofMillis(5), queueLimit, Duration.ofMillis(1)),
        clock,
        scheduler);
  }

  private Task start(Priority priority, int steps) {
    Task task = new Task();
    return task.start(new Account(priority), () -> task.compute(steps));
  }

  private List<Task> busy(int count) {
    List<Task> tasks = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Task task = new Task();
      Account account = new Account(LONG);
      account.accept();
      tasks.add(task.start(account, () -> task.compute(FOR_EVER)));
    }
    run(20);
    return tasks;
  }

  private void run(int millis) {
    timeline.runFor(Duration.ofMillis(millis));
  }

  private static int steps(List<Task> tasks) {
    return tasks.stream().mapToInt(task -> task.steps).sum();
  }

  @AfterEach
  void noThreadFailed() {
    scheduler.rethrowFailure();
  }

  @Test
  void longStatementsShareTheSlotEvenly() {
    List<Task> tasks = busy(4);
    run(2_000);
    assertThat(tasks).allSatisfy(task -> assertThat(task.steps).isBetween(490, 520));
    assertThat(admission.load().running()).isOne();
    assertThat(admission.load().waiting()).isEqualTo(3);
  }

  @Test
  void aShortStatementNeverQueues() {
    busy(50);
    Task task = start(Priority.FRESH, 4);
    run(4);
    assertThat(task.done).isTrue();
  }

  @Test
  void aYoungStatementPassesADeepQueue() {
    busy(200);
    Task task = start(Priority.FRESH, 19);
    run(50); // a round of the queue takes a second
    assertThat(task.done).isTrue();
  }

  @Test
  void eachLevelGetsLessThanTheOneAboveButNoneStarves() {
    List<Task> statements = busy(1);
    Task background = start(Priority.BACKGROUND, FOR_EVER);
    int young = 0;
    for (int i = 0; i < 200; i++) {
      List<Task> arrivals = List.of(start(Priority.FRESH, 19), start(Priority.FRESH, 19));
      timeline.runUntil(() -> arrivals.stream().allMatch(it -> it.done), Duration.ofSeconds(1));
      young += steps(arrivals);
    }
    assertThat(young).isEqualTo(200 * 2 * 19).isGreaterThan(2 * steps(statements));
    assertThat(background.steps).isBetween(100, steps(statements));
  }

  @Test
  void oneSlotStaysFreeWhileShortStatementsArrive() {
    admission = admission(2, 1_000);
    busy(4);
    assertThat(admission.load().running()).isEqualTo(2);
    start(Priority.FRESH, 1);
    run(100);
    assertThat(admission.load().running()).isOne();
    run(1_000);
    assertThat(admission.load().running()).isEqualTo(2);
  }

  @Test
  void aFullQueueRefusesOnlyNewLongStatements() {
    admission = admission(1, 2);
    List<Task> earlier = busy(4);
    Task shortOne = start(Priority.FRESH, 15);
    Task longOne = start(Priority.FRESH, 100);
    Task committing = new Task();
    committing.start(
        new Account(Priority.FRESH),
        () -> {
          try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
            committing.compute(100);
          }
        });
    run(2_000);
    assertThat(longOne.failure).hasMessage("refused");
    assertThat(shortOne.done).isTrue();
    assertThat(committing.done).isTrue();
    assertThat(earlier).allSatisfy(task -> assertThat(task.failure).isNull());
    assertThat(admission.load().refusals()).isOne();
    assertThat(admission.load().overloaded()).isTrue();
  }

  @Test
  void aStatementIsNotRefusedBecauseOfItsOwnSlot() {
    admission = admission(1, 0);
    Task alone = start(Priority.FRESH, 100);
    run(200);
    assertThat(alone.done).isTrue();
    assertThat(admission.load().refusals()).isZero();
  }

  @Test
  void aQueuedStatementStopsWithoutWaitingForItsTurn() {
    busy(200);
    Task task = start(LONG, FOR_EVER);
    run(10);
    task.stop = new IllegalStateException("cancelled");
    run(5);
    assertThat(task.failure).hasMessage("cancelled");
  }

  @Test
  void theHolderOfALatchDoesNotQueue() {
    busy(50);
    Task task = new Task();
    task.start(
        new Account(Priority.BACKGROUND),
        () -> {
          try (var _ = Work.critical()) {
            task.compute(30);
          }
        });
    run(30);
    assertThat(task.done).isTrue();
  }

  @Test
  void aTaskThatBlocksUnannouncedLosesItsSlot() {
    Task blocked = new Task();
    blocked.start(
        new Account(LONG),
        () -> {
          blocked.compute(3);
          new CompletableFuture<Boolean>().join();
        });
    run(3);
    assertThat(admission.load().running()).isOne();
    Task other = start(LONG, 20);
    run(30);
    assertThat(other.done).isTrue();
  }

  @Test
  void closingLetsQueuedTasksGo() {
    List<Task> tasks = busy(50);
    admission.close();
    int before = steps(tasks);
    run(10);
    assertThat(steps(tasks) - before).isGreaterThanOrEqualTo(50 * 9);
  }

  @Test
  void aNodeWhoseThreadsDoNotRunReportsTheStall() {
    scheduler.pause();
    assertThat(admission.load().stall()).isZero();
    run(700);
    assertThat(admission.load().stall()).isEqualTo(Duration.ofMillis(700));
  }
}
