package io.massifdb.rangestore;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.rangestore.versions.TombstoneStretches.Stretch;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compacts the spans in which much was deleted, one at a time and in the background. The engine by
/// itself would wait for more writes. Until then readers pass the tombstones, and the deleted data
/// keeps its disk space. Thread-safe.
final class Compactions {
  private static final Logger LOG = LoggerFactory.getLogger(Compactions.class);

  /// A compaction begins with a flush of all families, which fewer tombstones do not repay.
  private static final long TOMBSTONES_MIN = 50_000;

  /// A stretch that holds more data is left to the engine. So a compaction costs about as much as
  /// the commands that wrote the tombstones.
  private static final long BYTES_PER_TOMBSTONE_MAX = 512;

  /// On a scarce disk a compaction may cost this many times as much.
  private static final long SCARCE_FACTOR = 20;

  private static final long CLEARED_BYTES_MIN = 4 << 20;

  /// Beside statements, compactions run for at most a third of the time.
  private static final int REST_FACTOR = 2;

  private final Engine engine;
  private final Scheduler scheduler;
  private final Clock clock;
  private final Queue<Job> jobs = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean running = new AtomicBoolean();
  private final AtomicInteger awaited = new AtomicInteger();
  private volatile boolean scarce;
  private volatile boolean closed;

  /// @param isAwaited whether clean-ups wait for it
  private record Job(Runnable compaction, boolean isAwaited) {}

  Compactions(Engine engine, Scheduler scheduler, Clock clock) {
    this.engine = engine;
    this.scheduler = scheduler;
    this.clock = clock;
  }

  /// While the disk is short of space, small stretches and spans are compacted too, without rests.
  void setScarce(boolean now) {
    scarce = now;
  }

  void add(Stretch stretch) {
    if (scarce) {
      enqueue(() -> reclaim(stretch), false);
    } else if (stretch.tombstones() >= TOMBSTONES_MIN) {
      long bytesMax = stretch.tombstones() * BYTES_PER_TOMBSTONE_MAX;
      enqueue(
          () -> engine.compact(stretch.family(), stretch.first(), end(stretch), bytesMax), false);
    }
  }

  /// Compacts what a running clean-up has passed. The store [is behind][#isBehind] until then.
  void catchUp(Stretch stretch) {
    awaited.incrementAndGet();
    enqueue(() -> reclaim(stretch), true);
  }

  boolean isBehind() {
    return awaited.get() > 0;
  }

  boolean isIdle() {
    return !running.get() && jobs.isEmpty();
  }

  private void reclaim(Stretch stretch) {
    long worth = Math.max(stretch.bytes(), stretch.tombstones() * BYTES_PER_TOMBSTONE_MAX);
    byte[] end = end(stretch);
    if (engine.approximateBytes(stretch.family(), stretch.first(), end) <= SCARCE_FACTOR * worth) {
      engine.reclaim(stretch.family(), stretch.first(), end, stretch.bytes());
    }
  }

  private static byte[] end(Stretch stretch) {
    return Arrays.copyOf(stretch.last(), stretch.last().length + 1);
  }

  /// Compacts a span of a family, of which about `deadBytes` were removed.
  void reclaim(KeySpan span, Family family, long deadBytes) {
    enqueue(
        () -> engine.reclaim(family, span.start().bytes(), span.end().bytes(), deadBytes), false);
  }

  /// Called after all versions of a part of a range were deleted.
  void cleared(KeySpan span) {
    if (scarce
        || engine.approximateVersionBytes(span.start().bytes(), span.end().bytes())
            >= CLEARED_BYTES_MIN) {
      addVersionsOf(span);
    }
  }

  /// Called after a replica was deleted. No reader enters its span, so only the space matters.
  void removed(KeySpan span) {
    if (scarce) {
      addVersionsOf(span);
    }
  }

  private void addVersionsOf(KeySpan span) {
    for (Family family : List.of(Family.DATA, Family.HISTORY)) {
      reclaim(span, family, Long.MAX_VALUE);
    }
  }

  private void enqueue(Runnable compaction, boolean isAwaited) {
    jobs.add(new Job(compaction, isAwaited));
    start();
  }

  void close() {
    closed = true;
  }

  private void start() {
    if (!closed && !jobs.isEmpty() && running.compareAndSet(false, true)) {
      scheduler.spawnBackground("compactions", this::drain);
    }
  }

  private void drain() {
    try {
      while (!closed && !jobs.isEmpty()) {
        run(jobs.remove());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return;
    } finally {
      running.set(false);
    }
    start();
  }

  private void run(Job job) throws InterruptedException {
    long began = clock.monotonicNanos();
    try (var _ = Work.waiting()) {
      // The native call blocks its thread, so it must not run on a carrier of virtual threads.
      scheduler.spawnLoop("compaction", () -> compact(job)).join();
    }
    if (!scarce) {
      Work.restIfBusy(Duration.ofNanos(REST_FACTOR * (clock.monotonicNanos() - began)));
    }
  }

  private void compact(Job job) {
    try {
      job.compaction.run();
    } catch (RuntimeException e) {
      if (!closed) {
        LOG.warn("could not compact deleted data away; the engine will do so later", e);
      }
    } finally {
      if (job.isAwaited) {
        awaited.decrementAndGet();
      }
    }
  }
}
