package io.massifdb.server.seam;

import io.massifdb.kvapi.seam.Scheduler;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The scheduler of nodes inside an application: pooled daemon threads. The stack of a virtual
/// thread is bounded by `-Xss`, which is not ours to set there, and the nesting that SQL allows
/// needs more than its default. This also leaves the application's carrier threads alone.
/// Thread-safe.
public final class DeepStackScheduler implements Scheduler {
  private static final Logger LOG = LoggerFactory.getLogger(DeepStackScheduler.class);

  /// The size that the launcher sets with `-Xss`; only the part in use takes memory.
  private static final long STACK_BYTES = 8L << 20;

  private static final String IDLE = "massif-idle";

  private static final Executor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform()
              .daemon()
              .name(IDLE)
              .stackSize(STACK_BYTES)
              .inheritInheritableThreadLocals(false)
              .factory());

  private final Set<Task> running = ConcurrentHashMap.newKeySet();

  /// Set once the node has stopped, after which failures of its remaining tasks are expected.
  private volatile boolean abandoned;

  @Override
  public Task spawn(String name, Runnable body) {
    PooledTask task = new PooledTask(name, body);
    running.add(task);
    THREADS.execute(task);
    return task;
  }

  @Override
  public Task spawnLoop(String name, Runnable body) {
    return spawn(name, body);
  }

  /// Failures of tasks are no longer errors in the log.
  public void abandon() {
    abandoned = true;
  }

  /// Ends the sleeps of background jobs, which would keep a stopped node in memory.
  public void interruptAll() {
    running.forEach(Task::interrupt);
  }

  private final class PooledTask implements Task, Runnable {
    private final String name;
    private final Runnable body;
    private final CountDownLatch ended = new CountDownLatch(1);
    private @Nullable Thread runner;
    private boolean interrupted;

    PooledTask(String name, Runnable body) {
      this.name = name;
      this.body = body;
    }

    @Override
    public void run() {
      Thread thread = Thread.currentThread();
      thread.setName("massif-" + name);
      runOn(thread);
      try {
        body.run();
      } catch (RuntimeException | Error e) {
        if (abandoned) {
          LOG.debug("{} ended after its node", name, e);
        } else {
          LOG.error("{} ended with a failure", name, e);
        }
      } finally {
        // The pool clears an interrupt that came before this.
        runOn(null);
        thread.setName(IDLE);
        running.remove(this);
        ended.countDown();
      }
    }

    private synchronized void runOn(@Nullable Thread thread) {
      runner = thread;
      if (interrupted) {
        interrupt();
      }
    }

    @Override
    public synchronized void interrupt() {
      interrupted = true;
      if (runner != null) {
        runner.interrupt();
      }
    }

    @Override
    public void join() throws InterruptedException {
      ended.await();
    }
  }
}
