package io.massifdb.rangestore;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.mvcc.ScanPacer;
import io.massifdb.rangestore.mvcc.StatisticsScan;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Where a range should be split: at the borders of a table that has outgrown a shared range, or in
 * the middle of a range that has grown too large. It counts uncompressed bytes, old versions and
 * intents included, in an engine snapshot. A split key is the first key of a row or of a table.
 */
final class SplitDecider {
  private final Engine engine;
  private final Clock clock;
  private final long splitBytes;
  private final long ownRangeBytes;

  SplitDecider(Engine engine, Clock clock, long splitBytes, long ownRangeBytes) {
    this.engine = engine;
    this.clock = clock;
    this.splitBytes = splitBytes;
    this.ownRangeBytes = ownRangeBytes;
  }

  /** The key to split a range of {@code bytes} at; null when it should not or cannot be split. */
  @Nullable Key splitKey(KeySpan range, long bytes) throws InterruptedException {
    boolean isOfTables = range.start().compareTo(Keys.TABLES_START) >= 0;
    long limit = isOfTables ? Math.min(ownRangeBytes, splitBytes) : splitBytes;
    if (range.start().compareTo(Keys.CATALOG_START) < 0 || bytes <= limit) {
      return null;
    }
    try (Engine.Snapshot snapshot = engine.snapshot()) {
      Key border = isOfTables ? tableBorder(snapshot, range) : null;
      return border == null && bytes > splitBytes ? middle(snapshot, range, bytes) : border;
    }
  }

  /** A border of the first table in the range that is large, unless it is alone there. */
  private @Nullable Key tableBorder(EngineReader snapshot, KeySpan range)
      throws InterruptedException {
    // A seek into the range itself may step over a tombstone for each intent that it ever held.
    KeySpan first = KeySpan.prefix(tablePrefix(range.start()));
    if (first.contains(range.start()) && borderOf(snapshot, range, first) == null) {
      return null;
    }
    ScanPacer pacer = new ScanPacer(clock);
    try (StatisticsScan scan = new StatisticsScan(snapshot, range)) {
      KeySpan table = null;
      long before = 0;
      for (Key row = scan.nextRow(); row != null; row = scan.nextRow()) {
        if (table == null || !table.contains(row)) {
          table = KeySpan.prefix(tablePrefix(row));
          before = scan.counted().totalBytes();
        }
        pacer.step(scan);
        if (scan.counted().totalBytes() - before > ownRangeBytes) {
          return borderOf(snapshot, range, table);
        }
      }
      return null;
    }
  }

  /** Cuts off what lies before the table, then what lies behind it. */
  private static @Nullable Key borderOf(EngineReader snapshot, KeySpan range, KeySpan table) {
    if (range.start().compareTo(table.start()) < 0) {
      return table.start();
    }
    return StatisticsScan.firstRow(snapshot, table.end(), range.end()) != null ? table.end() : null;
  }

  /**
   * The first row with half of the bytes before it, or else the last row. Both sides get a row, so
   * a range of one row, however many versions it has, has no middle.
   */
  private @Nullable Key middle(EngineReader snapshot, KeySpan range, long bytes)
      throws InterruptedException {
    ScanPacer pacer = new ScanPacer(clock);
    try (StatisticsScan scan = new StatisticsScan(snapshot, range)) {
      Key previous = null;
      Key candidate = null;
      for (Key row = scan.nextRow(); row != null; row = scan.nextRow()) {
        if (previous != null && !row.equals(previous)) {
          candidate = row;
          if (scan.counted().totalBytes() * 2 >= bytes) {
            break;
          }
        }
        previous = row;
        pacer.step(scan);
      }
      return candidate;
    }
  }

  /** A table's keys start with its id: one byte below 240, else 240 + n and n + 1 bytes. */
  private static Key tablePrefix(Key key) {
    int first = key.bytes()[0] & 0xFF;
    int length = first < 240 ? 1 : 1 + (first - 239);
    return new Key(Arrays.copyOf(key.bytes(), length));
  }
}
