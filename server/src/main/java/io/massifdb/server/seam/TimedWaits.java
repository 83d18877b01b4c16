package io.massifdb.server.seam;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/// Cheap timed waits for virtual threads whose timeout rarely expires, such as for RPC answers and
/// consensus.
///
/// A timed park of a virtual thread wakes the JDK's timer thread twice, to set the timer and to
/// cancel it. Here a wait sets no timer. Instead one thread scans the waits every [#STEP_NANOS],
/// drops finished ones and wakes expired ones; it sleeps while there are none. A timeout fires up
/// to one step late. After [#close], new waits use the JDK's timers, and earlier ones still end in
/// time. Thread-safe.
final class TimedWaits implements AutoCloseable {
  static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final Queue<Wait> begun = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean resting = new AtomicBoolean();
  private final Thread watcher;
  private volatile boolean closed;

  TimedWaits(NodeFailure failure) {
    watcher =
        Thread.ofPlatform().daemon().name("timed-waits").unstarted(failure.guard(this::watch));
    watcher.start();
  }

  /// @param over completes when the time is over or the waiter has left
  private record Wait(long endNanos, CompletableFuture<Boolean> over) {}

  /// True when the future is done, normally or not.
  boolean await(CompletableFuture<?> future, long nanos) throws InterruptedException {
    if (future.isDone() || nanos <= 0) {
      return future.isDone();
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Wait wait = new Wait(System.nanoTime() + nanos, new CompletableFuture<>());
    begun.add(wait);
    if (closed) {
      wait.over().complete(true);
      return isDoneWithin(future, nanos);
    }
    if (resting.get() && resting.compareAndSet(true, false)) {
      LockSupport.unpark(watcher);
    }
    try {
      // Unlike a callback, anyOf takes itself off the future when the time is over. A future that
      // is polled for the node's whole life would otherwise collect a callback for each poll.
      var _ = CompletableFuture.anyOf(future, wait.over()).get();
      return future.isDone();
    } catch (ExecutionException | CancellationException _) {
      return true;
    } finally {
      wait.over().complete(true);
    }
  }

  /// Waits with the JDK's timers.
  static boolean isDoneWithin(CompletableFuture<?> future, long nanos) throws InterruptedException {
    try {
      var _ = future.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | CancellationException _) {
      return true;
    } catch (TimeoutException _) {
      return false;
    }
  }

  private static boolean isPast(long nanos) {
    return System.nanoTime() - nanos >= 0;
  }

  private void watch() {
    List<Wait> open = new ArrayList<>();
    while (!closed || !open.isEmpty() || !begun.isEmpty()) {
      for (Wait wait = begun.poll(); wait != null; wait = begun.poll()) {
        open.add(wait);
      }
      open.removeIf(wait -> {
        if (isPast(wait.endNanos())) {
          wait.over().complete(true);
        }
        return wait.over().isDone();
      });
      rest(open.isEmpty());
    }
  }

  private void rest(boolean nothingOpen) {
    if (!nothingOpen) {
      LockSupport.parkNanos(this, STEP_NANOS);
      return;
    }
    resting.set(true);
    // A wait that began before the flag was set did not wake this thread.
    if (begun.isEmpty() && !closed) {
      LockSupport.park(this);
    }
    resting.set(false);
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(watcher);
  }
}
