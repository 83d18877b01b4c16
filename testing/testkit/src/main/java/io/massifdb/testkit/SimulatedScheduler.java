package io.massifdb.testkit;

import io.massifdb.kvapi.seam.Scheduler;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The threads of one simulated node: virtual threads whose continuations the [Timeline] runs one
/// at a time. They block as usual (locks, conditions, futures; never `synchronized` under
/// contention, never timed waits of the JDK), and the order in which they go on is drawn from the
/// seed.
///
/// The JDK has no public way to give virtual threads a scheduler: it is set by reflection, which
/// needs `--add-opens java.base/java.lang=ALL-UNNAMED`; [#isAvailable] says whether this JDK lets
/// us.
///
/// [#kill] is a crash: no thread of the node runs one more instruction. [#pause] is a process that
/// gets no processor for a while, and [#delay] does that to single threads.
public final class SimulatedScheduler implements Scheduler {
  private static volatile @Nullable Constructor<?> builderConstructor;

  private final Timeline timeline;
  private final String node;
  private final List<Runnable> paused = new ArrayList<>();
  private final List<Runnable> delayed = new ArrayList<>();
  private @Nullable Function<String, Duration> delays;
  private volatile @Nullable Throwable failure;
  private boolean killed;
  private boolean pausing;

  public SimulatedScheduler(Timeline timeline, String node) {
    this.timeline = timeline;
    this.node = node;
    SimulatedLogs.silence();
  }

  /// Whether virtual threads can be simulated on this JDK with its flags.
  public static boolean isAvailable() {
    try {
      builder(Runnable::run);
      return true;
    } catch (IllegalStateException _) {
      return false;
    }
  }

  private static Thread.Builder.OfVirtual builder(Executor executor) {
    try {
      Constructor<?> constructor = builderConstructor;
      if (constructor == null) {
        Class<?> type = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder");
        constructor = type.getDeclaredConstructor(Executor.class);
        constructor.setAccessible(true);
        builderConstructor = constructor;
      }
      return (Thread.Builder.OfVirtual) constructor.newInstance(executor);
    } catch (ReflectiveOperationException | RuntimeException e) {
      Throwable cause =
          e instanceof InvocationTargetException wrapped ? wrapped.getTargetException() : e;
      throw new IllegalStateException("this JDK does not let virtual threads be scheduled", cause);
    }
  }

  /// A continuation is handed in by whoever woke the thread: the driver, or one of its virtual
  /// threads. The JDK's own threads do so after a contended monitor and after a timed wait: then
  /// the order of things is no longer drawn from the seed.
  private void goOn(String name, Runnable continuation) {
    Thread waker = Thread.currentThread();
    if (!waker.isVirtual() && !timeline.isDriver(waker)) {
      failure =
          new AssertionError(
              "a thread of " + node + " was woken by " + waker.getName() + ": " + continuation);
    }
    Duration delay = delays == null ? Duration.ZERO : delays.apply(name);
    if (!delay.isPositive()) {
      run(continuation);
      return;
    }
    delayed.add(continuation);
    timeline.schedule(
        timeline.nowNanos() + delay.toNanos(),
        "timer",
        () -> {
          if (delayed.remove(continuation)) {
            run(continuation);
          }
        });
  }

  /// Runs a piece of work of this node on the driver's thread: it must not block.
  public void run(Runnable work) {
    if (killed) {
      return;
    }
    if (pausing) {
      paused.add(work);
      return;
    }
    timeline.execute(node, new Turn(work));
  }

  private void attempt(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException | Error e) {
      failure = failure == null ? e : failure;
    }
  }

  @Override
  public Task spawn(String name, Runnable body) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    Thread thread =
        builder(continuation -> goOn(name, continuation))
            .name(node + "/" + name)
            .unstarted(() -> {
              try {
                body.run();
              } catch (RuntimeException | Error e) {
                failure = failure == null ? e : failure;
              } finally {
                done.complete(true);
              }
            });
    thread.start();
    return new SimulatedTask(thread, done);
  }

  @Override
  public Task spawnLoop(String name, Runnable body) {
    return spawn(name, body);
  }

  /// Ends the node's threads where they stand.
  public void kill() {
    killed = true;
    paused.clear();
  }

  public boolean isKilled() {
    return killed;
  }

  /// Lets the node stand still.
  public void pause() {
    pausing = true;
  }

  /// Lets it go on with what piled up.
  public void resume() {
    pausing = false;
    List<Runnable> waiting = List.copyOf(paused);
    paused.clear();
    waiting.forEach(this::run);
  }

  /// From now on, a thread that is ready to run first waits as long as the function says for its
  /// name.
  public void delay(Function<String, Duration> byName) {
    delays = byName;
  }

  /// Ends all delays, including those under way.
  public void endDelays() {
    delays = null;
    List<Runnable> waiting = List.copyOf(delayed);
    delayed.clear();
    waiting.forEach(this::run);
  }

  /// Lets a delay strike the calling thread here. Without this call, it could strike only where the
  /// thread blocks.
  @SuppressWarnings("ThreadPriorityCheck") // the timeline decides what runs after a yield
  public void preempt() {
    if (delays != null && Thread.currentThread().isVirtual()) {
      Thread.yield();
    }
  }

  /// Returns the first exception that a thread of this node threw, or null.
  public @Nullable Throwable failure() {
    return failure;
  }

  /// Throws what a thread of this node threw, if any did.
  public void rethrowFailure() {
    Throwable found = failure;
    if (found != null) {
      throw new AssertionError("a thread of " + node + " failed", found);
    }
  }

  /// Queued work, whose node may be killed or paused before it runs. Every step of a run makes one,
  /// and without the optimising JIT a class is much cheaper to instantiate than a lambda.
  private final class Turn implements Runnable {
    private final Runnable work;

    Turn(Runnable work) {
      this.work = work;
    }

    @Override
    public void run() {
      if (killed) {
        return;
      }
      if (pausing) {
        paused.add(work);
      } else {
        attempt(work);
      }
    }
  }

  private final class SimulatedTask implements Task {
    private final Thread thread;
    private final CompletableFuture<Boolean> done;

    SimulatedTask(Thread thread, CompletableFuture<Boolean> done) {
      this.thread = thread;
      this.done = done;
    }

    @Override
    public void interrupt() {
      thread.interrupt();
    }

    @Override
    public void join() throws InterruptedException {
      if (Thread.currentThread().isVirtual()) {
        try {
          done.get();
        } catch (ExecutionException e) {
          throw new AssertionError(e);
        }
        return;
      }
      while (!done.isDone()) {
        if (!timeline.step()) {
          throw new AssertionError("waiting for " + thread.getName() + ", which never ends");
        }
      }
    }
  }
}
