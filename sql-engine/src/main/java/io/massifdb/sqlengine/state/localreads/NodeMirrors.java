package io.massifdb.sqlengine.state.localreads;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lock.BarrierWatch;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import io.massifdb.txnlayer.mirror.IndexMirror;
import io.massifdb.txnlayer.mirror.LocalMirrors;
import io.massifdb.txnlayer.mirror.MirroredIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps this node's mirrors of the tables that have `local_reads` (R14). One background task loads
/// the indexes that reads have asked for, and frees the mirrors that were revoked or are idle. No
/// read waits for it. Thread-safe.
public final class NodeMirrors implements LocalMirrors, AutoCloseable {
  public static final ClusterSetting<Long> MEMORY =
      ClusterSetting.bytes(
          "sql.local_reads_memory",
          128L << 20,
          0,
          1L << 40,
          "Memory of each node for its copies of tables with local_reads, but at most a quarter of"
              + " its memory for queries; with 0 all reads go to the ranges");

  private static final Logger LOG = LoggerFactory.getLogger(NodeMirrors.class);
  private static final Duration BUSY_INTERVAL = Duration.ofMillis(100);
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration UNUSED_MAX = Duration.ofMinutes(10);

  /// After a load, a revoked mirror stays away for this many times as long as the load took. So
  /// frequent writes cannot keep a node loading.
  private static final int PAUSE_FACTOR = 10;

  private static final Duration FIRST_PAUSE_FOR_ROOM = Duration.ofSeconds(10);
  private static final int DOUBLINGS_MAX = 6;

  private final TransactionCoordinator transactions;
  private final CatalogStore catalog;
  private final ScanEvaluator programs;
  private final LongSupplier bytesMax;
  private final Clock clock;
  private final Scheduler scheduler;
  private final MirrorDirectory directory;
  private final PeriodicTask task;
  private final AtomicBoolean started = new AtomicBoolean();
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private final LongAdder loads = new LongAdder();
  private final LongAdder refusals = new LongAdder();

  /// The slots that have a mirror. Only the task uses the list.
  private final List<MirrorSlot> filled = new ArrayList<>();

  private volatile long bytes;
  private volatile boolean busy;
  private long lastBytesMax;

  public NodeMirrors(
      TransactionCoordinator transactions,
      CatalogStore catalog,
      ScanEvaluator programs,
      LongSupplier bytesMax,
      Clock clock,
      Scheduler scheduler) {
    this.transactions = transactions;
    this.catalog = catalog;
    this.programs = programs;
    this.bytesMax = bytesMax;
    this.clock = clock;
    this.scheduler = scheduler;
    this.directory = new MirrorDirectory(catalog::latest);
    this.task =
        new PeriodicTask(
            "local-mirrors",
            clock,
            () -> busy ? BUSY_INTERVAL : IDLE_INTERVAL,
            this::keepUp,
            e -> LOG.debug("a mirror for local reads was not loaded", e));
  }

  public void reportTo(Metrics metrics) {
    metrics.counter(
        "massif_local_read_hits_total",
        "Reads of tables with local_reads that this node answered from its copy",
        hits::sum);
    metrics.counter(
        "massif_local_read_misses_total",
        "Plain reads of tables with local_reads that went to the ranges",
        misses::sum);
    metrics.counter(
        "massif_local_copy_loads_total", "Copies of indexes that this node has loaded", loads::sum);
    metrics.counter(
        "massif_local_copy_refusals_total",
        "Loads of a copy that ended because it did not fit into sql.local_reads_memory",
        refusals::sum);
    metrics.gauge("massif_local_copy_bytes", "Memory of this node's copies of tables", () -> bytes);
  }

  public long hits() {
    return hits.sum();
  }

  public long loads() {
    return loads.sum();
  }

  @Override
  public @Nullable MirroredIndex indexOf(Key key) {
    MirrorSlot slot = directory.slotOf(key);
    return slot == null ? null : slot.index;
  }

  @Override
  public @Nullable IndexMirror mirrorOf(MirroredIndex index) {
    MirrorSlot slot = directory.slotOf(index.span().start());
    MirrorSlot.Loaded loaded = slot == null ? null : slot.loaded;
    return loaded == null ? null : loaded.mirror();
  }

  @Override
  public void noteRead(MirroredIndex index, boolean answered) {
    (answered ? hits : misses).increment();
    MirrorSlot slot = directory.slotOf(index.span().start());
    // The flags are tested first, so that readers on many processors do not all write them.
    if (slot != null && answered && !slot.used) {
      slot.used = true;
    } else if (slot != null && !answered && !slot.wanted && !slot.hasLiveMirror()) {
      slot.wanted = true;
      task.wake();
      // A node that never reads such a table runs no task.
      if (started.compareAndSet(false, true)) {
        task.start(scheduler);
      }
    }
  }

  @Override
  public ScanEvaluator programs() {
    return programs;
  }

  @Override
  public void close() {
    task.close();
  }

  // ---- the task

  private void keepUp() {
    long limit = bytesMax.getAsLong();
    if (limit != lastBytesMax) {
      lastBytesMax = limit;
      directory.slots().forEach(slot -> slot.pause(Duration.ZERO, clock.monotonicNanos()));
    }
    freeUseless(limit);
    busy = false;
    for (MirrorSlot slot : directory.slots()) {
      if (slot.wanted && slot.loaded != null) {
        slot.wanted = false; // the read missed the mirror by a moment
      } else if (slot.wanted && limit > 0 && !task.isClosed()) {
        if (!slot.isPaused(clock.monotonicNanos())) {
          load(slot, limit - bytes);
        }
        busy |= slot.wanted && slot.refusals == 0;
      }
    }
  }

  private void freeUseless(long limit) {
    long now = clock.monotonicNanos();
    for (MirrorSlot slot : List.copyOf(filled).reversed()) {
      MirrorSlot.Loaded loaded = Objects.requireNonNull(slot.loaded);
      if (slot.used) {
        slot.used = false;
        slot.usedNanos = now;
      }
      if (loaded.watch().hasEnded()
          || !directory.lists(slot)
          || now - slot.usedNanos > UNUSED_MAX.toNanos()
          || bytes > limit) {
        slot.loaded = null;
        loaded.watch().close();
        filled.remove(slot);
        bytes = filled.stream().mapToLong(NodeMirrors::bytesOf).sum();
        slot.pause(loaded.took().multipliedBy(PAUSE_FACTOR), now);
      }
    }
  }

  private static long bytesOf(MirrorSlot slot) {
    return Objects.requireNonNull(slot.loaded).mirror().bytes();
  }

  /// The order matters. A writer that comes after the watch has begun trips it. One that came
  /// before has ended, so the catalog and the snapshot that follow include its commit.
  private void load(MirrorSlot slot, long room) {
    BarrierWatch watch;
    try (CatalogLease lease = catalog.acquire()) {
      watch =
          BarrierWatch.begin(catalog.locks(), LockName.mirrors(slot.index.tableId()), lease.node());
    }
    if (watch == null) {
      return;
    }
    long began = clock.monotonicNanos();
    try {
      IndexMirror mirror = directory.lists(slot) ? read(slot, watch, room) : null;
      if (mirror != null) {
        long now = clock.monotonicNanos();
        slot.usedNanos = now;
        slot.refusals = 0;
        slot.loaded = new MirrorSlot.Loaded(mirror, watch, Duration.ofNanos(now - began));
        slot.wanted = false;
        filled.add(slot);
        bytes = filled.stream().mapToLong(NodeMirrors::bytesOf).sum();
        loads.increment();
      }
    } finally {
      if (slot.loaded == null) {
        watch.close();
        long now = clock.monotonicNanos();
        slot.pause(pauseAfterFailure(slot, Duration.ofNanos(now - began)), now);
      }
    }
  }

  private static Duration pauseAfterFailure(MirrorSlot slot, Duration took) {
    return slot.refusals == 0
        ? took.multipliedBy(PAUSE_FACTOR)
        : FIRST_PAUSE_FOR_ROOM.multipliedBy(1L << Math.min(slot.refusals - 1, DOUBLINGS_MAX));
  }

  /// Returns null if the index does not fit, or if a writer has come meanwhile.
  private @Nullable IndexMirror read(MirrorSlot slot, BarrierWatch watch, long room) {
    return transactions.<@Nullable IndexMirror>read(reader -> {
      Timestamp readAt = reader.readTimestamp();
      IndexMirror.Builder entries = new IndexMirror.Builder();
      try (ScanCursor scan = reader.reads().scan(ScanSpec.all(slot.index.span()))) {
        while (entries.bytes() <= room && scan.next() instanceof ScanChunk.Pairs page) {
          if (watch.hasEnded() || task.isClosed()) {
            return null;
          }
          page.pairs().forEach(entries::add);
        }
      }
      // A scan that has ended early has more than `room`, so its part is never used.
      IndexMirror mirror = entries.build(readAt, watch::isQuietUpTo);
      if (mirror.bytes() > room) {
        refuse(slot);
        return null;
      }
      return mirror;
    });
  }

  private void refuse(MirrorSlot slot) {
    refusals.increment();
    if (slot.refusals++ == 0) {
      LOG.warn(
          "a table with local_reads does not fit into {}, and is read from its ranges: table={}",
          MEMORY.name(),
          slot.tableName);
    }
  }
}
