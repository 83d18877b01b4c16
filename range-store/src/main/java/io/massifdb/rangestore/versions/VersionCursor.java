package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.deadspans.DeadSpanCache;
import io.massifdb.rangestore.deadspans.DeadSpanTracker;
import org.jspecify.annotations.Nullable;

/// Walks the live rows of spans as of one timestamp. It steps over a few entries that it does not
/// want, and seeks over many and over known dead spans. It reads the family HISTORY only below the
/// range's history threshold. Confined to one thread.
public abstract sealed class VersionCursor implements AutoCloseable
    permits ForwardCursor, ReverseCursor {
  /// After this many steps over versions, a seek is cheaper.
  public static final int STEPS_MAX = 4;

  final EngineIterator iterator;
  final Timestamp at;

  /// Versions up to this timestamp may be missing from the iterator, but none of them is a live
  /// row.
  final Timestamp unseen;

  private final Source source;
  private final DeadSpanCache.@Nullable Watch ownWatch;
  private final boolean readsHistory;
  private long deadSteps;

  /// Null for a single key and for a reader without the cache.
  @Nullable DeadSpanTracker tracker;

  /// Whether the row that is being passed is erased. No move would spare the steps over it.
  boolean isRowErased;

  Key key = Key.MIN;
  byte[] value = {};

  /// The data that a cursor reads.
  ///
  /// @param isSnapshot the view of the engine is already fixed, so a new watch would be too late
  /// @param watch a watch that was opened before the snapshot was taken
  public record Source(
      EngineReader engine,
      RangeHistory history,
      boolean isSnapshot,
      DeadSpanCache.@Nullable Watch watch) {}

  VersionCursor(Source source, KeySpans spans, Timestamp at) {
    this.source = source;
    this.at = at;
    EngineReader engine = source.engine();
    KeySpan hull = spans.hull();
    DeadSpanCache cache = source.history().deadSpans();
    ownWatch = cache == null || source.isSnapshot() || hull.isPoint() ? null : cache.watch(hull);
    Timestamp threshold;
    if (spans.isSingle()) {
      byte[] lower = VersionKey.lowerBound(hull.start());
      byte[] upper = VersionKey.upperBound(engine, hull);
      EngineIterator data = engine.iterator(Family.DATA, lower, upper);
      threshold = source.history().threshold();
      if (at.isBefore(threshold)) {
        data.close();
        iterator = AllVersions.open(engine, lower, upper);
      } else {
        iterator = data;
      }
    } else {
      Engine.Snapshot snapshot = engine instanceof Engine changing ? changing.snapshot() : null;
      threshold = source.history().threshold();
      iterator = SpansIterator.open(engine, snapshot, spans, at.isBefore(threshold));
    }
    readsHistory = at.isBefore(threshold);
    unseen = readsHistory ? Timestamp.ZERO : threshold;
  }

  public abstract boolean advance();

  public final Key key() {
    return key;
  }

  public final byte[] value() {
    return value;
  }

  final void track(KeySpan span, boolean reverse) {
    DeadSpanCache cache = source.history().deadSpans();
    DeadSpanCache.Watch watch = ownWatch != null ? ownWatch : source.watch();
    tracker =
        cache == null || span.isPoint()
            ? null
            : new DeadSpanTracker(cache, watch, span, at, unseen, reverse);
  }

  /// Notes a row that the cursor has passed.
  ///
  /// @param deletedAt null unless the row's newest version is a deletion that the cursor sees
  /// @param steps how many of its versions the cursor touched
  final void passed(Key row, @Nullable Timestamp deletedAt, int steps) {
    if (!isRowErased) {
      deadSteps += deletedAt == null ? steps - 1 : steps;
    }
    isRowErased = false;
    if (tracker == null) {
      return;
    }
    if (deletedAt == null) {
      tracker.live(row);
    } else {
      tracker.deleted(row, deletedAt, steps);
    }
  }

  @Override
  public final void close() {
    iterator.close();
    if (tracker != null) {
      tracker.stopped();
    }
    if (ownWatch != null) {
      ownWatch.close();
    }
    // Moving more versions would not help a reader that looks at both families. A background job,
    // such as the collection of statistics, comes too seldom to repay a move.
    if (deadSteps > 0 && !readsHistory && !Work.isBackground()) {
      source.history().addDeadSteps(deadSteps);
    }
  }
}
