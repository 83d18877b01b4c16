package io.massifdb.rangestore;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Scheduler;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts deleted spans immediately while the disk is short of space. The engine by itself would
/// wait for more writes. Thread-safe.
public final class FreedSpace {
  private static final Logger LOG = LoggerFactory.getLogger(FreedSpace.class);

  private final Engine engine;
  private final Scheduler scheduler;
  private final Queue<KeySpan> spans = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile boolean scarce;

  FreedSpace(Engine engine, Scheduler scheduler) {
    this.engine = engine;
    this.scheduler = scheduler;
  }

  public void setScarce(boolean now) {
    scarce = now;
  }

  void add(KeySpan span) {
    if (scarce) {
      spans.add(span);
      start();
    }
  }

  private void start() {
    if (!spans.isEmpty() && running.compareAndSet(false, true)) {
      scheduler.spawnLoop("reclaim space", this::reclaim);
    }
  }

  private void reclaim() {
    try {
      for (KeySpan span = spans.poll(); span != null; span = spans.poll()) {
        engine.compact(span.start().bytes(), span.end().bytes());
      }
    } catch (RuntimeException e) {
      LOG.warn("could not reclaim the disk space of deleted data", e);
    } finally {
      running.set(false);
    }
    start();
  }
}
