package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.versions.DeadVersions;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Plans the next [VersionMove] of a span, so that applying it is a short step for each replica.
///
/// Long stretches of deleted rows stay in DATA. Scans jump over them by the `DeadSpanCache`, so a
/// move would only write them once more, and need their space twice.
public final class HistoryScan {
  /// So many adjacent deleted rows are a long stretch, and so are fewer with this many bytes.
  public static final int STRETCH_ROWS = 1_000;

  private static final int STRETCH_BYTES = 1 << 20;

  private static final int MOVED_BYTES_MAX = 256 << 10;

  /// Bounds the move also if all its rows are deleted before it is applied.
  private static final int VISITED_BYTES_MAX = 4 << 20;

  /// A move ends before a longer stretch of the engine's tombstones, which every replica would
  /// otherwise pass while the range's writers wait.
  private static final int SKIPS_MAX = 4_096;

  private final Engine.Snapshot snapshot;
  private final KeySpan span;
  private final byte[] upper;
  private final Timestamp horizon;
  private final int movedMax;
  private final int stretchRows;

  /// The deleted rows since the last other one, as long as they are no long stretch.
  private final List<Row> undecided = new ArrayList<>();

  private long undecidedBytes;
  private boolean isInLongStretch;
  private int visited;
  private long visitedBytes;
  private int moved;
  private long movedBytes;
  private @Nullable Key firstMoved;
  private Key lastMoved = Key.MIN;
  private int versionsPerRow;

  /// The result of one call.
  ///
  /// @param move null if the visited rows have nothing to move
  /// @param rest the part of the span that is left; null at its end
  public record Progress(
      int visited, int moved, @Nullable VersionMove move, @Nullable KeySpan rest) {}

  private record Row(Key key, DeadVersions versions) {}

  private HistoryScan(
      Engine.Snapshot snapshot, KeySpan span, Timestamp horizon, int movedMax, int stretchRows) {
    this.snapshot = snapshot;
    this.span = span;
    this.upper = VersionKey.upperBound(snapshot, span);
    this.horizon = horizon;
    this.movedMax = movedMax;
    this.stretchRows = stretchRows;
  }

  /// Apply the move before the next call: a row may be left half moved.
  ///
  /// @param stretchRows [#STRETCH_ROWS], unless a test wants other stretches to stay
  public static Progress next(
      Engine.Snapshot snapshot,
      KeySpan span,
      Timestamp horizon,
      int movedMax,
      int visitedMax,
      int stretchRows) {
    HistoryScan scan = new HistoryScan(snapshot, span, horizon, movedMax, stretchRows);
    Key next = scan.run(visitedMax);
    Key waiting = scan.takeUndecided();
    return scan.endAt(waiting != null ? waiting : next);
  }

  /// Returns the row at which the next call must begin, or null if there is none.
  private @Nullable Key run(int visitedMax) {
    byte[] lower = VersionKey.lowerBound(span.start());
    try (EngineIterator data = snapshot.impatientIterator(Family.DATA, lower, upper, SKIPS_MAX)) {
      Key last = null;
      for (data.seekToFirst(); data.isValid(); ) {
        byte[] newest = data.key();
        Key row = VersionKey.keyOf(newest);
        if (row.compareTo(span.start()) < 0) {
          data.seek(VersionKey.afterAllVersions(row));
        } else if (row.compareTo(span.end()) >= 0
            || (undecided.isEmpty()
                && (visited >= visitedMax || visitedBytes >= VISITED_BYTES_MAX))) {
          return row;
        } else {
          DeadVersions versions = DeadVersions.read(data, row, newest, horizon);
          Key next = visit(new Row(row, versions), versions.includes(newest));
          if (next != null) {
            return next;
          }
        }
        last = row;
      }
      return data.gaveUp()
          ? firstRow(last == null ? lower : VersionKey.afterAllVersions(last))
          : null;
    }
  }

  /// Returns the row at which the next call must begin, or null if this one goes on.
  private @Nullable Key visit(Row row, boolean isDeleted) {
    if (isDeleted) {
      return visitDeleted(row);
    }
    isInLongStretch = false;
    Key waiting = takeUndecided();
    return waiting != null ? waiting : takes(row.key, row.versions) ? null : row.key;
  }

  private @Nullable Key visitDeleted(Row row) {
    undecided.add(row);
    undecidedBytes += row.versions.visitedBytes();
    if (!isInLongStretch && undecided.size() < stretchRows && undecidedBytes < STRETCH_BYTES) {
      return null;
    }
    isInLongStretch = true;
    Key first = undecided.getFirst().key;
    // A move takes all dead versions between its ends, so it must end before the stretch.
    if (firstMoved == null) {
      undecided.forEach(it -> count(it.versions));
    }
    forgetUndecided();
    return firstMoved == null ? null : first;
  }

  /// Adds a short stretch to the move. Returns the first row that must wait for the next, if any.
  private @Nullable Key takeUndecided() {
    Key waiting = null;
    for (int i = 0; i < undecided.size() && waiting == null; i++) {
      Row row = undecided.get(i);
      waiting = takes(row.key, row.versions) ? null : row.key;
    }
    forgetUndecided();
    return waiting;
  }

  private void forgetUndecided() {
    undecided.clear();
    undecidedBytes = 0;
  }

  private void count(DeadVersions versions) {
    visited += versions.visited();
    visitedBytes += versions.visitedBytes();
  }

  /// Adds the row to the move. Returns false if some of its dead versions must wait for the next.
  private boolean takes(Key row, DeadVersions versions) {
    count(versions);
    List<DeadVersions.Entry> dead = versions.oldestFirst();
    int fitting = 0;
    while (fitting < dead.size() && moved + fitting < movedMax && movedBytes < MOVED_BYTES_MAX) {
      movedBytes += dead.get(fitting++).bytes();
    }
    // A move has one limit for all its rows, so only a row that is alone can move in part.
    if (fitting > 0 && (fitting == dead.size() || firstMoved == null)) {
      firstMoved = firstMoved == null ? row : firstMoved;
      lastMoved = row;
      moved += fitting;
      versionsPerRow = Math.max(versionsPerRow, fitting);
    }
    return fitting == dead.size();
  }

  private @Nullable Key firstRow(byte[] from) {
    try (EngineIterator data = snapshot.iterator(Family.DATA, from, upper)) {
      data.seekToFirst();
      return data.isValid() ? VersionKey.keyOf(data.key()) : null;
    }
  }

  private Progress endAt(@Nullable Key next) {
    VersionMove move =
        firstMoved == null
            ? null
            : new VersionMove(new KeySpan(firstMoved, lastMoved.next()), horizon, versionsPerRow);
    return new Progress(visited, moved, move, next == null ? null : span.from(next));
  }
}
