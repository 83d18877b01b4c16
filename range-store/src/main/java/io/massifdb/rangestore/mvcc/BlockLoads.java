package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.versions.Tombstones;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Fills the [RowCache] for one range's short scans, which read too few rows to make a block.
///
/// Each miss earns its index credit, and enough credit buys the block around the last miss. The
/// price is about what the misses have cost, so an index whose blocks are never used again costs at
/// most twice as much. Thread-safe.
public final class BlockLoads {
  /// A miss takes about as long as loading this many rows.
  private static final int ROWS_PER_MISS = 16;

  /// Indexes that share an account only load their blocks sooner or later than they would alone.
  private static final int ACCOUNTS = 16;

  /// Limits what a load reads on each side of the miss, if the rows are wide.
  private static final int SIDE_BYTES_MAX = 256 << 10;

  private final RowCache cache;
  private final AtomicIntegerArray credit = new AtomicIntegerArray(ACCOUNTS);

  public BlockLoads(RowCache cache) {
    this.cache = cache;
  }

  /// Notes that a scan has read the span from the engine. Returns the gap in the cache around it if
  /// the caller should now [#load] a block, and otherwise null.
  ///
  /// @param visited all rows that the scan has read
  public @Nullable KeySpan missed(KeySpan span, long visited, KeySpan range) {
    if (visited >= cache.blockRows()) {
      return null;
    }
    // The rows of a block are decoded together, so they must belong to one index.
    Key index = Keys.indexPrefix(span.start());
    int account = Math.floorMod(index.hashCode(), ACCOUNTS);
    if (credit.addAndGet(account, ROWS_PER_MISS) < cache.blockRows()) {
      return null;
    }
    credit.set(account, 0);
    KeySpan bounds = KeySpan.prefix(index).intersect(range);
    return bounds != null && bounds.contains(span.start()) && cache.hasRoomForBlock()
        ? cache.gapAround(span.start(), bounds)
        : null;
  }

  /// Caches the part of the gap that lies around the missed span. It needs no latches, because the
  /// filling tracks the writes that its snapshot lacks.
  ///
  /// @param range gives the range's present span
  public void load(
      KeySpan missed,
      KeySpan gap,
      Timestamp at,
      MvccReader reader,
      Supplier<Engine.Snapshot> snapshots,
      Supplier<KeySpan> range) {
    try (RowCache.Filling filling = cache.begin(gap);
        Engine.Snapshot snapshot = snapshots.get()) {
      // After a split, the reader would not know where the other half keeps its old versions.
      KeySpan block = range.get().contains(gap) ? around(missed, gap, snapshot) : null;
      if (block != null) {
        CachedScan.load(reader.over(snapshot, filling), cache, filling, block, at);
      }
    }
  }

  /// Chooses the bounds by counting stored versions, not rows, so that dead rows cannot make a load
  /// long. It reaches back too, or the misses below a block would fill the gap in small pieces.
  /// Returns null if no block can hold the missed span.
  private @Nullable KeySpan around(KeySpan missed, KeySpan gap, EngineReader engine) {
    int side = Math.max(1, cache.blockRows() / 2);
    byte[] miss = VersionKey.lowerBound(missed.start());
    try (EngineIterator entries =
        engine.impatientIterator(
            Family.DATA,
            VersionKey.lowerBound(gap.start()),
            VersionKey.upperBound(gap.end()),
            Tombstones.SKIPS_MAX)) {
      entries.seek(miss);
      Key end = keyAfter(entries, side, false);
      if (end == null ? entries.gaveUp() : end.compareTo(missed.end()) < 0) {
        return null;
      }
      entries.seekForPrevious(miss);
      Key start = keyAfter(entries, side, true);
      if (start == null && entries.gaveUp()) {
        start = missed.start();
      }
      KeySpan block = end == null ? gap : gap.before(end);
      return block == null || start == null ? block : block.from(start);
    }
  }

  /// Returns the row that the iterator reaches after some steps, or null if the gap ends first or
  /// the iterator gives up.
  private static @Nullable Key keyAfter(EngineIterator entries, int steps, boolean backwards) {
    long bytes = 0;
    for (int step = 0; entries.isValid(); step++) {
      if (step == steps || bytes >= SIDE_BYTES_MAX) {
        return VersionKey.keyOf(entries.key());
      }
      bytes += entries.value().length;
      if (backwards) {
        entries.previous();
      } else {
        entries.next();
      }
    }
    return null;
  }
}
