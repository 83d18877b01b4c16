package io.massifdb.server.seam;

import io.massifdb.kvapi.seam.Scheduler;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Virtual threads for what waits, platform threads for what holds its carrier (JNI, fsync).
/// Thread-safe.
public class VirtualThreadScheduler implements Scheduler {
  private static final Logger LOG = LoggerFactory.getLogger(VirtualThreadScheduler.class);

  private final NodeFailure failure = new NodeFailure();
  private final Set<Thread> running = ConcurrentHashMap.newKeySet();

  /// Returns the threads that this scheduler started and that have not ended.
  public List<Thread> threads() {
    return List.copyOf(running);
  }

  /// Where the death of a [vital][#vital] thread is reported.
  public NodeFailure failure() {
    return failure;
  }

  @Override
  public Runnable vital(Runnable body) {
    return failure.guard(body);
  }

  @Override
  public Task spawn(String name, Runnable body) {
    return start(Thread.ofVirtual(), name, body);
  }

  @Override
  public Task spawnLoop(String name, Runnable body) {
    return start(Thread.ofPlatform().daemon(), name, body);
  }

  @Override
  public void addCarriers(int count) {
    Carriers.add(count);
  }

  private Runnable guarded(String name, Runnable body) {
    return () -> {
      running.add(Thread.currentThread());
      try {
        body.run();
      } catch (RuntimeException | Error e) {
        LOG.error("{} ended with a failure", name, e);
        throw e;
      } finally {
        running.remove(Thread.currentThread());
      }
    };
  }

  protected final Task start(Thread.Builder builder, String name, Runnable body) {
    Thread thread = builder.name(name).start(guarded(name, body));
    return new Task() {
      @Override
      public void interrupt() {
        thread.interrupt();
      }

      @Override
      public void join() throws InterruptedException {
        thread.join();
      }
    };
  }
}
