package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.EngineReader;
import org.jspecify.annotations.Nullable;

/// A cursor over one span in descending key order. It reaches a row's oldest version first.
public final class ReverseCursor extends VersionCursor {
  private final EngineReader engine;
  private final KeySpan span;

  /// The end of the span, or the start of the last dead span in it.
  private Key end;

  private boolean isPositioned;

  public ReverseCursor(Source source, KeySpan span, Timestamp at) {
    super(source, KeySpans.of(span), at);
    this.engine = source.engine();
    this.span = span;
    end = span.end();
  }

  @Override
  public boolean advance() {
    if (!isPositioned) {
      isPositioned = true;
      track(span, true);
      if (!skipsDeadSpan(end)) {
        iterator.seekToLast();
      }
    }
    while (end.compareTo(span.start()) > 0 && iterator.isValid()) {
      byte[] oldest = iterator.key();
      Key row = VersionKey.keyOf(oldest);
      if (row.compareTo(end) >= 0) {
        iterator.seekForPrevious(end.bytes());
      } else if (row.compareTo(span.start()) < 0) {
        break;
      } else if (tracker == null || !tracker.hasSpansAhead() || !skipsDeadSpan(row.next())) {
        byte[] live = readRow(row, oldest);
        if (live != null) {
          key = row;
          value = live;
          return true;
        }
        Work.checkpoint();
      }
    }
    if (tracker != null) {
      tracker.exhausted();
    }
    return false;
  }

  /// Seeks below the dead spans at the position, if there are any.
  private boolean skipsDeadSpan(Key position) {
    Key below = tracker == null ? null : tracker.skip(position);
    if (below == null) {
      return false;
    }
    end = below;
    if (end.compareTo(span.start()) > 0) {
      iterator.seekForPrevious(VersionKey.upperBound(engine, new KeySpan(span.start(), end)));
    }
    return true;
  }

  /// The row's value, or null when it is not live. Leaves the iterator before the row.
  private byte @Nullable [] readRow(Key row, byte[] oldest) {
    // Next to a dead span, a step could lead through all the engine's tombstones in it.
    int stepsMax = tracker != null && tracker.maySkip(row) ? 0 : STEPS_MAX;
    byte[] visible = null;
    byte[] encoded = oldest;
    for (int steps = 0; ; steps++) {
      Timestamp written = VersionKey.timestampOf(encoded);
      if (written.isAfter(at)) {
        leaveBySeek(row, null, Math.max(1, steps));
        return visible == null ? null : Version.valueOf(visible);
      }
      if (steps == stepsMax) {
        return readBySeek(row, steps + 1);
      }
      visible = iterator.value();
      iterator.previous();
      encoded = iterator.isValid() ? iterator.key() : null;
      if (encoded == null || !VersionKey.isVersionOf(row, encoded)) {
        passed(row, Version.isDeletion(visible) ? written : null, steps + 1);
        return Version.valueOf(visible);
      }
    }
  }

  /// The row is known to have a version at or below the cursor's timestamp.
  private byte @Nullable [] readBySeek(Key row, int steps) {
    iterator.seek(VersionKey.encode(row, Timestamp.MAX));
    Timestamp newest = VersionKey.timestampOf(iterator.key());
    if (newest.isAfter(at)) {
      iterator.seek(VersionKey.encode(row, at));
    }
    byte[] live = Version.valueOf(iterator.value());
    leaveBySeek(row, live == null && !newest.isAfter(at) ? newest : null, steps);
    return live;
  }

  private void leaveBySeek(Key row, @Nullable Timestamp deletedAt, int steps) {
    passed(row, deletedAt, steps);
    if (!skipsDeadSpan(row)) {
      iterator.seekForPrevious(row.bytes());
    }
  }
}
