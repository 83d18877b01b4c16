package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.deadspans.DeadSpanCache;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.versions.RangeHistory;
import io.massifdb.rangestore.versions.VersionCursor;
import io.massifdb.testkit.MemoryEngine;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One range's engine, caches and history, wired as the applier does it. Counts iterator moves.
final class HistoryRig implements EngineReader, AbsentKeys.Extent {
  private static final RangeId RANGE = new RangeId(2);

  final MemoryEngine engine = new MemoryEngine();
  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final VirtualClock clock =
      new VirtualClock(timeline, new SimulatedScheduler(timeline, "test"));
  private final RowCacheSettings settings;
  StoreCaches caches;
  RangeCaches ofRange;
  RowCache cache;
  RangeHistory history;
  NewestVersions newest;

  /// Unless a test sets this, moves also take long stretches of deleted rows.
  int stretchRows = Integer.MAX_VALUE;

  private long moves;
  private long iterators;

  HistoryRig(RowCacheSettings settings) {
    this.settings = settings;
    restart();
  }

  void pass(Duration time) {
    timeline.runFor(time);
  }

  /// Forgets all that is in memory only.
  void restart() {
    caches = new StoreCaches(clock, settings, engine);
    cache = caches.rows();
    history = new RangeHistory(RANGE, caches.deadSpans());
    history.load(engine);
    ofRange = caches.ofRange(this);
    newest = ofRange.newest();
  }

  DeadSpanCache deadSpans() {
    return caches.deadSpans();
  }

  MvccReader reader() {
    return new MvccReader(this, new IntentIndex(), history, newest);
  }

  void apply(WriteBatch batch) {
    history.follow(batch);
    RangeCaches.Pending pending = ofRange.writing(1, batch);
    engine.write(batch);
    pending.done();
  }

  /// One command of a move; returns what is left of the span.
  @Nullable KeySpan move(KeySpan span, Timestamp horizon, int versions) {
    WriteBatch batch = new WriteBatch();
    HistoryScan.Progress progress =
        HistoryScan.next(engine.snapshot(), span, horizon, versions, 5_000, stretchRows);
    VersionMove move = progress.move();
    if (move != null) {
      move.addTo(batch, engine);
      history.raise(horizon, batch);
      apply(batch);
    }
    return progress.rest();
  }

  void moveAll(Timestamp horizon) {
    for (KeySpan rest = KeySpan.ALL; rest != null; ) {
      rest = move(rest, horizon, 1_000);
    }
  }

  static String row(Key key, byte[] value) {
    return key + "=" + new String(value, StandardCharsets.UTF_8);
  }

  static List<String> scan(
      MvccReader reader, KeySpans spans, Timestamp at, boolean reverse, int limit) {
    List<String> rows = new ArrayList<>();
    try (VersionCursor cursor = reader.cursor(spans, at, reverse)) {
      while (rows.size() < limit && cursor.advance()) {
        rows.add(row(cursor.key(), cursor.value()));
      }
    }
    return rows;
  }

  @Override
  public KeySpan span() {
    return KeySpan.ALL;
  }

  @Override
  public RangeStatistics statistics() {
    return RangeStatistics.UNKNOWN;
  }

  long iteratorsOf(Runnable work) {
    long before = iterators;
    work.run();
    return iterators - before;
  }

  /// The steps and seeks of all iterators during the work.
  long movesOf(Runnable work) {
    long before = moves;
    work.run();
    return moves - before;
  }

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    return engine.get(family, key);
  }

  @Override
  public EngineIterator iterator(Family family, byte[] lower, byte[] upper) {
    iterators++;
    return new Counted(engine.iterator(family, lower, upper));
  }

  private final class Counted implements EngineIterator {
    private final EngineIterator inner;

    Counted(EngineIterator inner) {
      this.inner = inner;
    }

    private EngineIterator moved() {
      moves++;
      return inner;
    }

    @Override
    public void seek(byte[] key) {
      moved().seek(key);
    }

    @Override
    public void seekForPrevious(byte[] key) {
      moved().seekForPrevious(key);
    }

    @Override
    public void seekToFirst() {
      moved().seekToFirst();
    }

    @Override
    public void seekToLast() {
      moved().seekToLast();
    }

    @Override
    public void next() {
      moved().next();
    }

    @Override
    public void previous() {
      moved().previous();
    }

    @Override
    public boolean isValid() {
      return inner.isValid();
    }

    @Override
    public byte[] key() {
      return inner.key();
    }

    @Override
    public byte[] value() {
      return inner.value();
    }

    @Override
    public void close() {
      inner.close();
    }
  }
}
