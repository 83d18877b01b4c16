package io.massifdb.kvapi.task;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Background work that runs again and again, with a pause between the end of one run and the start
/// of the next. Runs never overlap, and between them the task holds a timer but, as a rule, no
/// thread.
///
/// After a run that throws an exception, the task goes on. It ends when it is closed, or when a run
/// throws `InterruptedException` or an `Error`. Thread-safe.
public final class PeriodicTask implements AutoCloseable {
  /// One run of a task.
  @FunctionalInterface
  public interface Step {
    void run() throws InterruptedException, IOException;
  }

  private final String name;
  private final Clock clock;
  private final Supplier<Duration> interval;
  private final Step step;
  private final Consumer<Exception> log;

  /// Holds the timer between runs. The thread that takes it out starts the next run.
  private final AtomicReference<Clock.@Nullable Timer> pending = new AtomicReference<>();

  private volatile BiConsumer<String, Runnable> spawn = (_, _) -> {};
  private volatile Runnable endOwnThread = () -> {};
  private volatile @Nullable Duration pauseAfterFailure;
  private volatile boolean due;
  private volatile boolean closed;

  /// @param name names the threads and labels the metrics, so it must not hold user data
  /// @param interval is read before each pause, so it may follow a setting
  /// @param log writes the failure of a run to the owner's log; a closed task does not call it
  public PeriodicTask(
      String name, Clock clock, Supplier<Duration> interval, Step step, Consumer<Exception> log) {
    this.name = name;
    this.clock = clock;
    this.interval = interval;
    this.step = step;
    this.log = log;
  }

  /// Makes the task pause this long after a failed run, instead of for its interval.
  public PeriodicTask retryAfter(Duration pause) {
    pauseAfterFailure = pause;
    return this;
  }

  /// Starts a task that the node cannot do without: an `Error` in a run fails the node. The first
  /// run follows one interval later, unless [#wake] was called before.
  public void start(Scheduler scheduler) {
    startOn((thread, run) -> scheduler.spawn(thread, scheduler.vital(run)));
  }

  /// As [#start], but the runs give way to statements.
  public void startInBackground(Scheduler scheduler) {
    startOn((thread, run) -> scheduler.spawnBackground(thread, scheduler.vital(run)));
  }

  /// As [#start], but all runs share one lasting thread, which needs no free carrier thread.
  public void startOnOwnThread(Scheduler scheduler) {
    BlockingQueue<Runnable> runs = new LinkedBlockingQueue<>();
    endOwnThread = () -> runs.add(() -> {});
    scheduler.spawnLoop(name, scheduler.vital(() -> runUntilClosed(runs)));
    startOn((_, run) -> runs.add(run));
  }

  private void runUntilClosed(BlockingQueue<Runnable> runs) {
    try {
      while (!closed) {
        runs.take().run();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Starts the task, and hands each run to `threads` together with the task's name.
  public void startOn(BiConsumer<String, Runnable> threads) {
    spawn = threads;
    pause(interval.get());
  }

  /// Ends the pause now. During a run or before the start, it skips the next pause.
  public void wake() {
    due = true;
    endPause();
  }

  /// A long run asks this in order to end early.
  public boolean isClosed() {
    return closed;
  }

  /// Prevents further runs. It neither interrupts a run nor waits for one.
  @Override
  public void close() {
    closed = true;
    endPause();
    endOwnThread.run();
  }

  private void pause(Duration length) {
    if (closed) {
      return;
    }
    pending.set(clock.schedule(length, this::wake));
    // A wake or a close that came before the timer was stored has found nothing to take.
    if (due || closed) {
      endPause();
    }
  }

  private void endPause() {
    Clock.Timer timer = pending.getAndSet(null);
    if (timer == null) {
      return;
    }
    if (closed) {
      timer.cancel();
    } else {
      // Cancelling takes a lock of the clock, for which an event loop that wakes us must not wait.
      spawn.accept(
          name,
          () -> {
            timer.cancel();
            run();
          });
    }
  }

  private void run() {
    if (closed) {
      return;
    }
    due = false;
    long began = clock.monotonicNanos();
    boolean failed = false;
    try {
      step.run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return;
    } catch (IOException | RuntimeException e) {
      failed = true;
      if (!closed) {
        log.accept(e);
      }
    }
    clock.observer().taskRan(name, clock.monotonicNanos() - began, failed);
    Duration retry = pauseAfterFailure;
    pause(failed && retry != null ? retry : interval.get());
  }
}
