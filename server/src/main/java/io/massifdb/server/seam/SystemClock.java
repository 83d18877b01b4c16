package io.massifdb.server.seam;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// The system's clocks; monotonic time is [ElapsedTime]. Thread-safe.
public final class SystemClock implements Clock, AutoCloseable {

  /// Waits up to this long use precise timers, despite their cost.
  private static final Duration SHORT_WAIT = Duration.ofMillis(25);

  private final ScheduledThreadPoolExecutor timers;
  private final TimedWaits waits;
  private final NodeFailure failure;
  private final ElapsedTime elapsed = new ElapsedTime(System::nanoTime, System::currentTimeMillis);

  public SystemClock() {
    this(new NodeFailure());
  }

  /// A node's clock, which reports the death of its threads.
  public SystemClock(NodeFailure failure) {
    this.failure = failure;
    waits = new TimedWaits(failure);
    timers =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread thread = new Thread(task, "timers");
              thread.setDaemon(true);
              return thread;
            });
    timers.setRemoveOnCancelPolicy(true);
  }

  @Override
  public long monotonicNanos() {
    return elapsed.nanos();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    Thread.sleep(duration);
  }

  @Override
  public Timer schedule(Duration delay, Runnable action) {
    ScheduledFuture<?> scheduled =
        timers.schedule(() -> fire(action), delay.toNanos(), TimeUnit.NANOSECONDS);
    return () -> {
      var _ = scheduled.cancel(false);
    };
  }

  /// Reports an error, because periodic work such as Raft ticks schedules its own next timer and
  /// would stop unnoticed.
  private void fire(Runnable action) {
    try {
      action.run();
    } catch (Error e) {
      failure.threadDied();
      LoggerFactory.getLogger(SystemClock.class).error("a timer ended with a failure", e);
    }
  }

  @Override
  public boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
    if (Thread.currentThread().isVirtual() && timeout.compareTo(SHORT_WAIT) > 0) {
      return waits.await(future, timeout.toNanos());
    }
    return TimedWaits.isDoneWithin(future, timeout.toNanos());
  }

  @Override
  public void close() {
    timers.shutdownNow();
    waits.close();
  }
}
