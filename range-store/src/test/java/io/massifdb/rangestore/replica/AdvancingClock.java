package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The real clock with a hand to move it on.
final class AdvancingClock implements Clock {
  private final AtomicLong advancedNanos = new AtomicLong();

  /// Runs at the start of the next wait, on the waiting thread.
  final AtomicReference<@Nullable Runnable> duringNextWait = new AtomicReference<>();

  void advance(Duration duration) {
    advancedNanos.addAndGet(duration.toNanos());
  }

  @Override
  public long monotonicNanos() {
    return System.nanoTime() + advancedNanos.get();
  }

  @Override
  public long wallMillis() {
    return 0;
  }

  @Override
  public void sleep(Duration duration) throws InterruptedException {
    Thread.sleep(duration);
  }

  @Override
  public Timer schedule(Duration delay, Runnable action) {
    CompletableFuture<Void> timer =
        CompletableFuture.runAsync(
            action, CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS));
    return () -> timer.cancel(false);
  }

  @Override
  public boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
    Runnable meanwhile = duringNextWait.getAndSet(null);
    if (meanwhile != null) {
      meanwhile.run();
    }
    try {
      future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException failed) {
      return true;
    } catch (TimeoutException late) {
      return false;
    }
  }
}
