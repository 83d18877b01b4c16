package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.seam.EngineReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Tells without the engine that a key of a range has no version, which is what an insert asks.
 * RocksDB's own filters cannot: they hold whole engine keys, and those end in a timestamp.
 *
 * <p>Lookups that search the engine in vain build a {@link KeyBloom}, each a share that costs about
 * as much as the lookup did. So a range that gets few inserts is never read for it. A filter is in
 * place before the engine is read for it, and the applier adds a key after the engine holds it: one
 * of the two sees every key. Safe for all threads.
 */
public final class AbsentKeys {
  /** Iterator steps that cost about as much as one lookup. */
  private static final int STEPS_PER_LOOKUP = 16;

  /** Of wide rows fewer are read at a time: the reader holds latches. */
  private static final long PIECE_BYTES = 256 << 10;

  private final Memory memory;
  private final Extent extent;
  private final AtomicInteger misses = new AtomicInteger();
  private final ReentrantLock building = new ReentrantLock();
  private volatile @Nullable KeyBloom filter;

  /** Guarded by {@code building}. */
  private long capacityMin;

  /** The range as it is now. */
  public interface Extent {
    KeySpan span();

    RangeStatistics statistics();
  }

  AbsentKeys(Memory memory, Extent extent) {
    this.memory = memory;
    this.extent = extent;
    capacityMin = memory.pieceVersions;
  }

  boolean isAbsent(Key key) {
    KeyBloom present = filter;
    return present != null && present.excludes(key);
  }

  /** The engine holds a version of the key now. */
  void written(Key key) {
    KeyBloom present = filter;
    if (present != null) {
      present.add(key);
    }
  }

  void forget() {
    memory.replace(this, null);
  }

  /** A lookup has searched the engine in vain. */
  void missed(EngineReader engine) {
    if (misses.incrementAndGet() < memory.pieceVersions / STEPS_PER_LOOKUP || !building.tryLock()) {
      return;
    }
    try {
      misses.set(0);
      RangeStatistics statistics = extent.statistics();
      KeyBloom fitting = fitting(statistics);
      if (fitting != null) {
        long versionBytes = statistics.totalBytes() / Math.max(1, statistics.versions());
        fitting.extend(
            engine, Math.clamp(PIECE_BYTES / Math.max(1, versionBytes), 1, memory.pieceVersions));
      }
    } finally {
      building.unlock();
    }
  }

  /** Null when the range has too many keys for the memory. */
  private @Nullable KeyBloom fitting(RangeStatistics statistics) {
    KeyBloom present = filter;
    KeySpan span = extent.span();
    if (present != null && present.span().equals(span)) {
      if (!present.isOverfull()) {
        return present;
      }
      // The statistics do not count deleted keys, and may be estimates.
      capacityMin = 2 * present.capacity();
    } else if (present != null) {
      capacityMin = memory.pieceVersions;
    }
    long capacity = Math.max(capacityMin, 2 * statistics.liveKeys());
    KeyBloom next =
        KeyBloom.bytesFor(capacity) > memory.bytesMax ? null : new KeyBloom(span, capacity);
    if (next != null || present != null) {
      memory.replace(this, next);
    }
    return next;
  }

  /** What the filters of a store may take together. The oldest makes room for a new one. */
  static final class Memory {
    private final long bytesMax;
    private final int pieceVersions;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<AbsentKeys, Long> holders = new LinkedHashMap<>();
    private long bytes;

    /**
     * @param pieceVersions how many versions a filter is extended by at a time
     */
    Memory(long bytesMax, int pieceVersions) {
      this.bytesMax = Math.min(bytesMax, Integer.MAX_VALUE);
      this.pieceVersions = pieceVersions;
    }

    long bytes() {
      return bytes;
    }

    private void replace(AbsentKeys holder, @Nullable KeyBloom next) {
      lock.lock();
      try {
        remove(holder);
        if (next != null) {
          while (bytes + next.bytes() > bytesMax) {
            remove(holders.keySet().iterator().next());
          }
          holders.put(holder, next.bytes());
          bytes += next.bytes();
          holder.filter = next;
        }
      } finally {
        lock.unlock();
      }
    }

    private void remove(AbsentKeys holder) {
      holder.filter = null;
      Long held = holders.remove(holder);
      bytes -= held == null ? 0 : held;
    }
  }
}
