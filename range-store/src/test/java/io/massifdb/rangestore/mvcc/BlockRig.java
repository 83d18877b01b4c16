package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.versions.GarbageScan;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A table whose keys are numbers, scanned through the [RowCache]. It counts what the scans ask of
/// the engine.
final class BlockRig {
  static final Duration IDLE = Duration.ofMinutes(1);
  static final KeySpan ALL = KeySpan.prefix(Key.of(4));

  final HistoryRig range;
  final RowCache cache;
  long now = 1;

  /// What the reader has written itself.
  List<KeyValue> overlay = List.of();

  /// A narrow scan reads only the first letter of each value, and keeps those as a column.
  boolean isNarrow;

  /// Runs after each row or run of rows that a scan delivers.
  Runnable meanwhile = () -> {};

  int pageRows = Integer.MAX_VALUE;
  long iterators;
  long rowsOfBlocks;
  long rowsWithoutValues;
  long decodedRows;

  BlockRig(int blockRows, long bytes, boolean checks) {
    range = new HistoryRig(new RowCacheSettings(bytes, blockRows, IDLE, checks));
    cache = range.cache;
  }

  static Key key(int number) {
    return Key.of(4, 1, number >> 24, number >> 16, number >> 8, number);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /// Writes the even numbers below twice the count, which leaves room for inserts.
  void load(int rows, String value) {
    MvccWriter writer = new MvccWriter();
    Timestamp at = new Timestamp(++now);
    for (int row = 0; row < rows; row++) {
      writer.version(key(2 * row), at, new TransactionId(at), bytes(value));
    }
    range.apply(writer.batch());
  }

  void write(int number, @Nullable String value) {
    write(number, value, ++now);
  }

  void write(int number, @Nullable String value, long at) {
    MvccWriter writer = new MvccWriter();
    writer.version(
        key(number),
        new Timestamp(at),
        new TransactionId(new Timestamp(at - at % 2)),
        value == null ? null : bytes(value));
    range.apply(writer.batch());
  }

  void collectGarbage(long threshold) {
    range.ofRange.collectsBelow(new Timestamp(threshold));
    remove(new GarbageScan(range.engine, ALL, new Timestamp(threshold)), 5);
  }

  /// Clears a span version by version, as the store does for a small table.
  void removeAll(KeySpan span) {
    remove(GarbageScan.ofAll(range.engine, span), Integer.MAX_VALUE);
  }

  private void remove(GarbageScan scan, int perCommand) {
    try (scan) {
      List<GarbageScan.Garbage> some;
      while ((some = scan.next(perCommand, Integer.MAX_VALUE)) != null) {
        WriteBatch batch = new WriteBatch();
        some.forEach(version -> batch.delete(version.family(), version.engineKey()));
        range.apply(batch);
      }
    }
  }

  List<String> scan() {
    return scan(KeySpans.of(ALL), now);
  }

  /// Returns how many iterators the scan opens.
  long iteratorsOfScan(KeySpans spans, long at) {
    long before = iterators;
    List<String> rows = scan(spans, at);
    if (!rows.equals(engineScan(spans, at))) {
      throw new AssertionError("the cache differs from the engine at " + at);
    }
    return iterators - before;
  }

  long iteratorsOfScan() {
    return iteratorsOfScan(KeySpans.of(ALL), now);
  }

  List<String> scan(KeySpans spans, long at) {
    List<String> rows = new ArrayList<>();
    for (KeySpans rest = spans; rest != null; ) {
      Key resume = page(rest, at, new Page(rows)).resume();
      rest = resume == null ? null : rest.within(new KeySpan(resume, rest.hull().end()));
    }
    return rows;
  }

  private MvccScan.Outcome page(KeySpans spans, long at, Page page) {
    try (RowCache.Filling filling = cache.begin(spans.hull());
        Engine.Snapshot snapshot = range.engine.snapshot()) {
      MvccReader reader = range.reader();
      return reader
          .prepare(spec(spans, at), true)
          .run(reader.over(counting(snapshot), filling), cache, filling, page);
    }
  }

  private Engine.Snapshot counting(Engine.Snapshot snapshot) {
    return (Engine.Snapshot)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Engine.Snapshot.class},
            (_, method, arguments) -> {
              iterators += method.getName().endsWith("terator") ? 1 : 0;
              return method.invoke(snapshot, arguments);
            });
  }

  List<String> engineScan(KeySpans spans, long at) {
    List<String> rows = new ArrayList<>();
    new MvccReader(range.engine, new IntentIndex())
        .scan(spec(spans, at), (key, value) -> !rows.add(text(key, value)));
    return rows;
  }

  private MvccScan.Spec spec(KeySpans spans, long at) {
    return new MvccScan.Spec(
        spans, false, new Timestamp(at), null, Integer.MAX_VALUE, overlay, _ -> true, _ -> false);
  }

  private String text(Key key, byte[] value) {
    return key + "=" + new String(value, 0, isNarrow ? 1 : value.length, StandardCharsets.UTF_8);
  }

  /// The first letter of each row, accounted as a column of numbers.
  private static final class Letters implements RowBlock.Columns {
    private final byte[] letters;

    Letters(int rows) {
      letters = new byte[rows];
    }

    @Override
    public long memoryBytes() {
      return 8L * letters.length;
    }

    @Override
    public Letters merged(RowBlock added, int[] sources) {
      Letters merged = new Letters(sources.length);
      for (int row = 0; row < sources.length; row++) {
        merged.letters[row] =
            sources[row] >= 0 ? letters[sources[row]] : added.value(~sources[row])[0];
      }
      return merged;
    }
  }

  private final class Page implements CachedScan.Rows {
    private final List<String> rows;
    private int taken;

    Page(List<String> rows) {
      this.rows = rows;
    }

    @Override
    public boolean accept(Key key, byte[] value) {
      rows.add(text(key, value));
      meanwhile.run();
      return ++taken >= pageRows;
    }

    @Override
    public boolean accept(RowBlock block, int from, int to) {
      Letters column = columnsOf(block);
      if (column != null && block.columns() == null) {
        block.keep(column);
        if (!block.chargeColumns()) {
          block.keep(null);
        }
      }
      for (int row = from; row < to; row++) {
        byte[] value = column == null ? block.value(row) : new byte[] {column.letters[row]};
        rows.add(text(new Key(block.key(row)), value));
      }
      rowsOfBlocks += to - from;
      rowsWithoutValues += block.hasValues() ? 0 : to - from;
      meanwhile.run();
      taken += to - from;
      return taken >= pageRows;
    }

    @Override
    public boolean canRead(RowBlock block) {
      return block.hasValues() || (isNarrow && block.columns() != null);
    }

    @Override
    public @Nullable Letters columnsOf(RowBlock block) {
      if (!isNarrow) {
        return null;
      }
      if (block.columns() instanceof Letters cached) {
        return cached;
      }
      Letters decoded = new Letters(block.size());
      for (int row = 0; row < block.size(); row++) {
        decoded.letters[row] = block.value(row)[0];
      }
      decodedRows += block.size();
      return decoded;
    }
  }
}
