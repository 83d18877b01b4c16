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
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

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

  private static final class Wait implements BiConsumer<Object, @Nullable Throwable> {
    final Thread waiter = Thread.currentThread();
    final CompletableFuture<?> future;
    final long endNanos;
    volatile boolean over;

    Wait(CompletableFuture<?> future, long endNanos) {
      this.future = future;
      this.endNanos = endNanos;
    }

    @Override
    public void accept(Object value, @Nullable Throwable failure) {
      LockSupport.unpark(waiter);
    }
  }

  /// True when the future is done, normally or not.
  boolean await(CompletableFuture<?> future, long nanos) throws InterruptedException {
    if (future.isDone() || nanos <= 0) {
      return future.isDone();
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Wait wait = new Wait(future, System.nanoTime() + nanos);
    begun.add(wait);
    if (closed) {
      wait.over = true;
      return isDoneWithin(future, nanos);
    }
    if (resting.get() && resting.compareAndSet(true, false)) {
      LockSupport.unpark(watcher);
    }
    var _ = future.whenComplete(wait);
    try {
      while (!future.isDone() && !isPast(wait.endNanos)) {
        LockSupport.park(wait);
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
      return future.isDone();
    } finally {
      wait.over = true;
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
        if (!wait.over && !wait.future.isDone() && isPast(wait.endNanos)) {
          LockSupport.unpark(wait.waiter);
        }
        return wait.over || wait.future.isDone();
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
