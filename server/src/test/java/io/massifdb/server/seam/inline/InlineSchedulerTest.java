package io.massifdb.server.seam.inline;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.kvapi.seam.Scheduler;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Timeout(60)
@Isolated("it counts how often a thread stays on its carrier")
class InlineSchedulerTest {
  private InlineScheduler scheduler;
  private EventLoop loop;
  private int guarded;

  @BeforeEach
  void start() {
    assumeTrue(System.getProperty("os.name").equals("Linux"));
    assertThat(InlineScheduler.obstacle()).isEmpty();
    scheduler = new InlineScheduler(1);
    loop = scheduler.loops().group().next();
  }

  @AfterEach
  void stop() {
    if (scheduler != null) {
      scheduler.loops().close();
    }
  }

  /// Not every time: the watchdog cannot tell a stopped processor from a long step.
  @Test
  void shortWorkRunsOnTheThreadThatReadItsRequest() {
    int same = 0;
    for (int i = 0; i < 500; i++) {
      CompletableFuture<Boolean> onReader = new CompletableFuture<>();
      loop.execute(() -> {
        Thread reader = JdkThreads.currentCarrier();
        scheduler.spawnShort(
            "request", () -> onReader.complete(JdkThreads.currentCarrier().equals(reader)));
      });
      same += onReader.join() ? 1 : 0;
    }
    assertThat(same).isGreaterThan(400);
  }

  @Test
  void otherWorkStaysOffTheLoopEvenWhenTheLoopStartsIt() {
    CompletableFuture<Thread> carrier = new CompletableFuture<>();
    loop.execute(() -> scheduler.spawn("job", () -> carrier.complete(JdkThreads.currentCarrier())));
    assertThat(carrier.join()).isNotInstanceOf(Carrier.Driver.class);
  }

  @Test
  void aGuestThatNeverWaitsStopsNeitherTheLoopNorRaft() throws Exception {
    AtomicBoolean stop = new AtomicBoolean();
    CountDownLatch spinning = new CountDownLatch(1);
    scheduler.spawnShort(
        "long statement",
        () -> {
          spinning.countDown();
          while (!stop.get()) {
            Thread.onSpinWait();
          }
        });
    try {
      spinning.await();
      assertThat(loop.submit(() -> 7).get(30, SECONDS)).isEqualTo(7);
      CountDownLatch turned = new CountDownLatch(1);
      scheduler.spawnShortLoop("raft", turned::countDown);
      assertThat(turned.await(30, SECONDS)).isTrue();
    } finally {
      stop.set(true);
    }
  }

  @Test
  void theLoopMayWaitForALockThatItsGuestsHoldAndQueueFor() throws Exception {
    ReentrantLock lock = new ReentrantLock();
    Runnable count =
        () -> {
          lock.lock();
          try {
            int before = guarded;
            var _ = CompletableFuture.runAsync(() -> {}).join();
            guarded = before + 1;
          } finally {
            lock.unlock();
          }
        };
    List<Scheduler.Task> guests = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      guests.add(scheduler.spawnShort("guest", count));
      loop.execute(count);
    }
    for (Scheduler.Task guest : guests) {
      guest.join();
    }
    assertThat(loop.submit(() -> guarded).get()).isEqualTo(600);
  }

  @Test
  void guestsOutliveTheLoop() throws Exception {
    CompletableFuture<Integer> asked = new CompletableFuture<>();
    CompletableFuture<Integer> answered = new CompletableFuture<>();
    scheduler.spawnShort("session", () -> answered.complete(asked.join() + 1));
    scheduler.loops().close();
    assertThat(scheduler.loops().group().awaitTermination(30, SECONDS)).isTrue();
    asked.complete(1);
    assertThat(answered.get(30, SECONDS)).isEqualTo(2);
  }
}
