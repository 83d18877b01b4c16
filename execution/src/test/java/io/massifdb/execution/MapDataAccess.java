package io.massifdb.execution;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.Journal;
import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.program.ScanProgramEvaluator;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.Claims;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.HeldWrites;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.RowChecks;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.TransactionErasures;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A sorted map as the store of one user. Reads see the state at the start of the statement.
public final class MapDataAccess
    implements DataReads, RowChecks, Claims, DataWrites, DataWrites.Buffer {
  private static final int CHUNK_ROWS = 700;

  private final TreeMap<Key, byte[]> map = new TreeMap<>();
  private TreeMap<Key, byte[]> statementStart = new TreeMap<>();
  private final List<Key> written = new ArrayList<>();
  private @Nullable HeldWrites held;
  private boolean checksAtCommit;
  private int requests;
  private int entriesRead;
  private int insertedWithCheck;

  public DataAccess access() {
    return new DataAccess(this, this, this, TableUsage.NONE, Journal.NONE, null);
  }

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
  public boolean checksLate() {
    return checksAtCommit;
  }

  @Override
  public DataWrites checking(boolean late) {
    return this;
  }

  @Override
  public TransactionErasures erasures() {
    return TransactionErasures.NONE;
  }

  @Override
  public Buffer buffer() {
    return this;
  }

  @Override
  public long bytesMax() {
    return Long.MAX_VALUE;
  }

  @Override
  public boolean mayCheckLate(List<KeySpan> indexes, boolean readsThem) {
    return false;
  }

  @Override
  public void flush() {}

  @Override
  public void readAhead(List<Key> inserted, List<Key> parents) {}

  @Override
  public void hold(@Nullable HeldWrites writes) {
    held = writes;
  }

  @Override
  public @Nullable HeldWrites held() {
    return held;
  }

  int size() {
    return map.size();
  }

  @Override
  public FoundRows read(List<Key> keys, ReadSpec spec) {
    requests++;
    return new FoundRows(
        keys, keys.stream().map((spec.isCheck() ? map : statementStart)::get).toList());
  }

  @Override
  public Chunks scan(ScanSpec spec) {
    requests++;
    boolean reverse = spec.reverse();
    byte[] program = spec.program();
    long rowLimit = spec.rowLimit();
    List<Iterator<Map.Entry<Key, byte[]>>> ofSpans = new ArrayList<>();
    for (KeySpan span : spec.spans().all()) {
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
    Chunks chunks = scan(read.spec());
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
  public void write(Kind kind, Key key, byte @Nullable [] value) {
    written.add(key);
    map.compute(key, (_, _) -> value);
  }

  @Override
  public void insert(List<KeyValue> entries, Function<Key, SqlException> taken) {
    insertedWithCheck += entries.size();
    for (KeyValue entry : entries) {
      written.add(entry.key());
      if (map.putIfAbsent(entry.key(), entry.value()) != null) {
        throw taken.apply(entry.key());
      }
    }
  }

  @Override
  public void requirePresent(Parents parents, IntConsumer missing) {
    FoundRows found = read(parents.keys(), ReadSpec.PRESENCE);
    for (int i = 0; i < found.keys().size(); i++) {
      if (!found.isPresent(i)) {
        missing.accept(i);
      }
    }
  }

  // ---- what only matters beside other nodes and transactions

  @Override
  public FlowTargets flows(KeySpans spans) {
    return null;
  }

  @Override
  public <T> T readInPlaceOf(KeySpan witness, Supplier<T> reads) {
    return reads.get();
  }

  @Override
  public Timestamp snapshot() {
    return Timestamp.ZERO;
  }

  @Override
  public boolean isReadCommitted() {
    return false;
  }

  @Override
  public boolean hasDistantRanges() {
    return false;
  }

  @Override
  public void moved(Key from, RowOutcome outcome) {}

  @Override
  public boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay) {
    return false;
  }

  @Override
  public void guardRepeatably(Runnable check, int rows, Runnable again) {
    check.run();
  }

  @Override
  public Claims claims() {
    return this;
  }

  @Override
  public boolean haveMoved() {
    return false;
  }

  @Override
  public void giveBackAll() {}

  @Override
  public void giveBackUnwritten(List<Key> keys) {}

  @Override
  public boolean upgrade(List<Key> rows, Set<Key> leaving) {
    return true;
  }
}
