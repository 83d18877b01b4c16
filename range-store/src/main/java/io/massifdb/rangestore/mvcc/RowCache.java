package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.deadspans.DeadSpanCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a store that scans have read, as blocks of neighbours, so that the next scan does not
 * go through the engine: its iterator is five sixths of what a row of a scan costs.
 *
 * <p>A block holds the newest version of each row in its span, and goes when anything in the span
 * is written. So it shows what every reader sees whose timestamp is not below the newest version in
 * it. That rests on two things. Whoever applies a batch calls {@link #applied} after the engine
 * holds it and before the latches of its writers are given back, so a reader under latches never
 * meets a block that lacks a write. And who fills has begun before he took his snapshot of the
 * engine: what was written since is noted with him, and such a block is not kept.
 *
 * <p>The store's {@link DeadSpanCache} follows the same calls.
 *
 * <p>Blocks do not overlap. When memory is short, those that are in use stay: of a table that is
 * larger than the cache a part is served from it each time, where the order of use would throw out
 * each block just before it is read again. Safe for all threads.
 */
public final class RowCache {
  /** How often a full cache looks for idle blocks. */
  private static final long SWEEP_NANOS = 1_000_000_000L;

  /** Two arrays without their content, the references to them, and the abbreviated key. */
  private static final int ROW_OVERHEAD_BYTES = 48;

  /** Dead spans get this part of the blocks' memory on top of it, or this much without blocks. */
  private static final int DEAD_SPANS_PART = 16;

  private static final long DEAD_SPANS_BYTES_ALONE = 4 << 20;

  /** Iterator steps that a dead span must save; fewer where blocks are smaller. */
  private static final int DEAD_SPAN_STEPS_MIN = 16;

  private final DeadSpanCache deadSpans;
  private final VersionTable versions;
  private final AbsentKeys.Memory filters;
  private final Clock clock;
  private final RowCacheSettings settings;
  private final ConcurrentSkipListMap<Key, Block> blocks = new ConcurrentSkipListMap<>();
  private final Set<Filling> fillings = ConcurrentHashMap.newKeySet();

  /** Guards what follows, and all changes of the blocks. */
  private final ReentrantLock lock = new ReentrantLock();

  private long bytes;
  private long sweptNanos;

  public RowCache(Clock clock, RowCacheSettings settings) {
    this.clock = clock;
    this.settings = settings;
    long forFilters = settings.singleKeyBytesMax() / 4;
    versions = new VersionTable(settings.singleKeyBytesMax() - forFilters);
    filters = new AbsentKeys.Memory(forFilters, settings.blockRows());
    this.sweptNanos = clock.monotonicNanos() - SWEEP_NANOS;
    deadSpans =
        new DeadSpanCache(
            settings.bytesMax() == 0
                ? DEAD_SPANS_BYTES_ALONE
                : settings.bytesMax() / DEAD_SPANS_PART,
            Math.min(DEAD_SPAN_STEPS_MIN, settings.blockRows()));
  }

  /** For a replica that opens: its part of the store's memory for single keys. */
  public NewestVersions newestVersions(AbsentKeys.Extent range) {
    return new NewestVersions(versions, new AbsentKeys(filters, range));
  }

  /** The memory in use for single keys. */
  long singleKeyBytes() {
    return versions.bytes() + filters.bytes();
  }

  public DeadSpanCache deadSpans() {
    return deadSpans;
  }

  /** All rows of [from, to). */
  static final class Block {
    private final Key from;
    private final Key to;
    private final RowBlock rows;
    private final Timestamp newest;

    /** Of rows and decoded columns; 0 when the block is not in the cache. */
    private long bytes;

    private volatile long usedNanos;

    /**
     * @param newest no version in the span, deleted rows' too, is newer
     */
    Block(Key from, Key to, RowBlock rows, Timestamp newest) {
      this.from = from;
      this.to = to;
      this.rows = rows;
      this.newest = newest;
    }

    Key to() {
      return to;
    }

    RowBlock rows() {
      return rows;
    }

    boolean covers(Key key) {
      return from.compareTo(key) <= 0 && key.compareTo(to) < 0;
    }

    private long rowBytes() {
      long sum = 0;
      for (int row = 0; row < rows.size(); row++) {
        sum += rows.keys()[row].length + rows.values()[row].length + ROW_OVERHEAD_BYTES;
      }
      return sum;
    }
  }

  public boolean isOff() {
    return settings.bytesMax() == 0;
  }

  int blockRows() {
    return settings.blockRows();
  }

  /** The block that shows a key to a reader at a timestamp, if there is one. */
  @Nullable Block find(Key key, Timestamp at) {
    Map.Entry<Key, Block> below = blocks.floorEntry(key);
    if (below == null || !below.getValue().covers(key) || below.getValue().newest.isAfter(at)) {
      return null;
    }
    below.getValue().usedNanos = clock.monotonicNanos();
    return below.getValue();
  }

  /** Where the next block begins, of whatever time, or {@code end}. */
  Key nextBlock(Key after, Key end) {
    Key next = blocks.higherKey(after);
    return next == null || next.compareTo(end) > 0 ? end : next;
  }

  /** Whether a block ends there. */
  boolean isBorder(Key key) {
    Map.Entry<Key, Block> below = blocks.lowerEntry(key);
    return below != null && below.getValue().to.equals(key);
  }

  /** A scan that may leave blocks begins. Before its snapshot of the engine is taken. */
  public Filling begin(KeySpan span) {
    Filling filling = new Filling(span);
    fillings.add(filling);
    return filling;
  }

  /** The engine holds the batch now. */
  public void applied(WriteBatch batch) {
    cutDeadSpans(batch);
    // In this order: what a filling leaves, it leaves before it ends.
    if (fillings.isEmpty() && blocks.isEmpty()) {
      return;
    }
    batch.forEachSpan(
        Family.DATA,
        (key, end) -> {
          if (end == null) {
            Key row = VersionKey.keyOf(key);
            changed(row, row.next());
          } else {
            changed(VersionKey.firstAbove(key), new Key(end).prefixEnd());
          }
        });
  }

  /** Removing a version, or moving it, brings no row to life. */
  private void cutDeadSpans(WriteBatch batch) {
    if (deadSpans.isUnused()) {
      return;
    }
    List<KeySpan> rows = new ArrayList<>();
    batch.forEachEntry((family, key, value) -> {
      if (family == Family.DATA && value != null) {
        rows.add(KeySpan.of(VersionKey.keyOf(key)));
      }
    });
    if (!rows.isEmpty()) {
      deadSpans.written(rows);
    }
  }

  /** Something else than a batch changed what the engine holds of the span. */
  public void replaced(KeySpan span) {
    deadSpans.written(List.of(span));
    changed(span.start(), span.end());
  }

  private void changed(Key from, Key to) {
    lock.lock();
    try {
      for (Filling filling : fillings) {
        filling.changed(from, to);
      }
      remove(from, to);
    } finally {
      lock.unlock();
    }
  }

  private void remove(Key from, Key to) {
    Map.Entry<Key, Block> below = blocks.lowerEntry(to);
    while (below != null && from.compareTo(below.getValue().to) < 0) {
      remove(below.getValue());
      below = blocks.lowerEntry(below.getKey());
    }
  }

  private void remove(Block block) {
    blocks.remove(block.from);
    bytes -= block.bytes;
    block.bytes = 0;
  }

  private void keep(Block block, Filling filling) {
    long size = block.rowBytes();
    lock.lock();
    try {
      if (filling.isChanged(block.from, block.to) || !hasRoomFor(size)) {
        return;
      }
      remove(block.from, block.to);
      block.usedNanos = clock.monotonicNanos();
      block.bytes = size;
      blocks.put(block.from, block);
      bytes += size;
    } finally {
      lock.unlock();
    }
  }

  /** What scans decode of a block belongs to it. */
  private boolean takeMemory(RowBlock rows, long more) {
    lock.lock();
    try {
      Map.Entry<Key, Block> found = rows.size() == 0 ? null : blocks.floorEntry(first(rows));
      if (found == null || found.getValue().rows != rows || (more > 0 && !hasRoomFor(more))) {
        return false;
      }
      found.getValue().bytes += more;
      bytes += more;
      return true;
    } finally {
      lock.unlock();
    }
  }

  private static Key first(RowBlock rows) {
    return new Key(rows.keys()[0]);
  }

  /** Whether it would keep a block of up to so many bytes, so that reading one ahead can pay. */
  boolean hasRoomForBlock(long bytesMax) {
    lock.lock();
    try {
      return hasRoomFor(Math.min(bytesMax, settings.bytesMax() / 2));
    } finally {
      lock.unlock();
    }
  }

  private boolean hasRoomFor(long more) {
    long now = clock.monotonicNanos();
    if (bytes + more > settings.bytesMax() && now - sweptNanos >= SWEEP_NANOS) {
      sweptNanos = now;
      for (Block block : blocks.values()) {
        if (now - block.usedNanos > settings.idle().toNanos()) {
          remove(block);
        }
      }
    }
    return bytes + more <= settings.bytesMax();
  }

  /** A scan that leaves blocks behind: what was written to its span since it began. */
  public final class Filling implements AutoCloseable {
    private static final int CHANGES_MAX = 1000;

    private final KeySpan span;
    private final NavigableSet<Key> changes = new TreeSet<>();
    private final DeadSpanCache.Watch watch;
    private boolean isOver;

    private Filling(KeySpan span) {
      this.span = span;
      watch = deadSpans.watch(span);
    }

    DeadSpanCache.Watch watch() {
      return watch;
    }

    private void changed(Key from, Key to) {
      if (isOver || span.end().compareTo(from) <= 0 || to.compareTo(span.start()) <= 0) {
        return;
      }
      if (to.equals(from.next())) {
        changes.add(from);
      }
      isOver = !to.equals(from.next()) || changes.size() > CHANGES_MAX;
    }

    private boolean isChanged(Key from, Key to) {
      Key change = changes.ceiling(from);
      return isOver || (change != null && change.compareTo(to) < 0);
    }

    /** All rows of [from, to), of which no version is newer than {@code newest}. */
    void keep(Key from, Key to, List<byte[]> keys, List<byte[]> values, Timestamp newest) {
      RowBlock rows =
          new RowBlock(
              keys.toArray(byte[][]::new),
              values.toArray(byte[][]::new),
              RowCache.this::takeMemory);
      RowCache.this.keep(new Block(from, to, rows, newest), this);
    }

    @Override
    public void close() {
      fillings.remove(this);
      watch.close();
    }
  }
}
