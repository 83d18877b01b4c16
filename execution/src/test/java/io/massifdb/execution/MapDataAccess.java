package io.massifdb.execution;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.program.ScanProgramEvaluator;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.HeldWrites;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A sorted map as the store of one user. Reads see the state at the start of the statement.
public final class MapDataAccess implements DataAccess {
  private static final int CHUNK_ROWS = 700;

  private final TreeMap<Key, byte[]> map = new TreeMap<>();
  private TreeMap<Key, byte[]> statementStart = new TreeMap<>();
  private final List<Key> written = new ArrayList<>();
  private @Nullable HeldWrites held;
  private boolean checksAtCommit;
  private int requests;
  private int entriesRead;
  private int insertedWithCheck;

  void beginStatement() {
    if (!written.isEmpty()) {
      statementStart = new TreeMap<>(map);
    }
    written.clear();
    requests = 0;
    entriesRead = 0;
    insertedWithCheck = 0;
  }

  /// Forgets what the statement wrote.
  void rollbackStatement() {
    map.clear();
    map.putAll(statementStart);
  }

  /// By the scans of the last statement.
  int entriesRead() {
    return entriesRead;
  }

  int requests() {
    return requests;
  }

  /// Entries of the last statement whose keys had to be free.
  int insertedWithCheck() {
    return insertedWithCheck;
  }

  /// The keys that the last statement wrote, in that order.
  List<Key> written() {
    return written;
  }

  /// Claims to report duplicates late, as a transaction of one statement does.
  void checkAtCommit() {
    checksAtCommit = true;
  }

  @Override
  public boolean checksAtCommit() {
    return checksAtCommit;
  }

  @Override
  public boolean isBuffered() {
    return true;
  }

  @Override
  public void holdWrites(@Nullable HeldWrites writes) {
    held = writes;
  }

  @Override
  public @Nullable HeldWrites heldWrites() {
    return held;
  }

  int size() {
    return map.size();
  }

  @Override
  public byte @Nullable [] get(Key key, Locking locking) {
    requests++;
    return statementStart.get(key);
  }

  @Override
  public List<byte @Nullable []> getAll(List<Key> keys, Locking locking) {
    requests++;
    List<byte @Nullable []> values = new ArrayList<>();
    keys.forEach(key -> values.add(statementStart.get(key)));
    return values;
  }

  @Override
  public List<byte @Nullable []> check(List<Key> keys, Locking locking) {
    requests++;
    List<byte @Nullable []> values = new ArrayList<>();
    keys.forEach(key -> values.add(map.get(key)));
    return values;
  }

  @Override
  public List<Boolean> arePresent(List<Key> keys) {
    requests++;
    return keys.stream().map(map::containsKey).toList();
  }

  @Override
  public Chunks scan(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking) {
    requests++;
    List<Iterator<Map.Entry<Key, byte[]>>> ofSpans = new ArrayList<>();
    for (KeySpan span : spans.all()) {
      NavigableMap<Key, byte[]> rows = statementStart.subMap(span.start(), true, span.end(), false);
      ofSpans.add((reverse ? rows.descendingMap() : rows).entrySet().iterator());
    }
    Iterator<Map.Entry<Key, byte[]>> entries = Iterators.concat(ofSpans.iterator());
    return new Chunks() {
      private long delivered;

      @Override
      public @Nullable Chunk next(long rowsMax) {
        if (!entries.hasNext() || (rowLimit > 0 && delivered >= rowLimit)) {
          return null;
        }
        long most = rowsMax > 0 ? rowsMax : rowLimit > 0 ? rowLimit - delivered : CHUNK_ROWS;
        List<Map.Entry<Key, byte[]>> part =
            Lists.newArrayList(Iterators.limit(entries, (int) Math.min(most, CHUNK_ROWS)));
        entriesRead += part.size();
        Chunk chunk =
            program == null
                ? raw(part)
                : evaluated(part, program, rowLimit == 0 ? 0 : rowLimit - delivered);
        delivered += chunk.rows();
        return chunk;
      }

      @Override
      public void close() {}
    };
  }

  /// Serves the reads of a first entry, and leaves the others to a scan.
  @Override
  public List<@Nullable Page> firstPages(List<PageRead> reads) {
    List<@Nullable Page> pages = new ArrayList<>();
    for (PageRead read : reads) {
      pages.add(read.rowLimit() == 1 ? firstEntry(read) : null);
    }
    return pages;
  }

  private Page firstEntry(PageRead read) {
    Chunks chunks = scan(read.spans(), read.reverse(), read.program(), 1, Locking.NONE);
    long visited = 1;
    Chunk chunk = chunks.next(1);
    for (; chunk != null && chunk.rows() == 0; visited++) {
      chunk = chunks.next(1);
    }
    return new Page(chunk == null ? new Chunk(null, 0, List.of()) : chunk, visited, null);
  }

  private static Chunk raw(List<Map.Entry<Key, byte[]>> entries) {
    List<KeyValue> pairs = new ArrayList<>();
    entries.forEach(entry -> pairs.add(new KeyValue(entry.getKey(), entry.getValue())));
    return new Chunk(null, pairs.size(), pairs);
  }

  private static Chunk evaluated(
      List<Map.Entry<Key, byte[]>> entries, byte[] program, long rowLimit) {
    ScanEvaluator.Evaluation evaluation =
        new ScanProgramEvaluator().begin(program, rowLimit, rowLimit > 0);
    try {
      for (Map.Entry<Key, byte[]> entry : entries) {
        evaluation.accept(entry.getKey().bytes(), entry.getValue());
      }
      return new Chunk(evaluation.finish(), evaluation.rows(), List.of());
    } catch (ScanEvaluator.ProgramFailure failure) {
      throw SqlFailures.decode(failure.error());
    }
  }

  @Override
  public void put(Key key, byte[] value) {
    written.add(key);
    map.put(key, value);
  }

  @Override
  public @Nullable Key insert(List<KeyValue> entries) {
    insertedWithCheck += entries.size();
    for (KeyValue entry : entries) {
      written.add(entry.key());
      byte[] value = entry.value();
      if (value == null || map.putIfAbsent(entry.key(), value) != null) {
        return entry.key();
      }
    }
    return null;
  }

  @Override
  public void delete(Key key) {
    written.add(key);
    map.remove(key);
  }
}
