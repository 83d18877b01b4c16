package io.massifdb.rangestore.erasures;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.versions.ForwardCursor;
import io.massifdb.rangestore.versions.RangeHistory;
import io.massifdb.rangestore.versions.VersionCursor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Names rows without listing them: those of a span that were live below a timestamp, except for
/// the spared ones (R20). Its writer makes sure that none of them gets a version between that
/// timestamp and its own commit, so a row's versions alone tell whether it is meant.
///
/// @param readAt the timestamp at which the rows were read. Their versions lie below it
/// @param spared in key order
public record ErasedRows(KeySpan span, Timestamp readAt, List<Key> spared) {
  public boolean spares(Key row) {
    return Collections.binarySearch(spared, row) >= 0;
  }

  /// Whether the row is meant, if its newest version at the writer's timestamp is a value that was
  /// written at `written`.
  boolean include(Key row, Timestamp written) {
    return written.isBefore(readAt) && span.contains(row) && !spares(row);
  }

  /// Lists the rows within the bounds.
  ///
  /// @param at the timestamp of the writer's intents. Garbage collection stays below it, so the
  ///   newest version there is never one that it has uncovered
  public List<Key> list(EngineReader engine, KeySpan bounds, Timestamp at) {
    List<Key> rows = new ArrayList<>();
    KeySpan part = span.intersect(bounds);
    if (part == null) {
      return rows;
    }
    // The rows' versions are the newest of their keys, so none has moved to HISTORY.
    VersionCursor.Source data = new VersionCursor.Source(engine, RangeHistory.none(), true, null);
    try (ForwardCursor live = new ForwardCursor(data, KeySpans.of(part), at)) {
      while (live.advance()) {
        if (include(live.key(), live.written())) {
          rows.add(live.key());
        }
      }
    }
    return rows;
  }

  ErasedRows within(KeySpan part) {
    return new ErasedRows(part, readAt, spared.stream().filter(part::contains).toList());
  }

  /// Writes all but the span.
  public void encode(ByteSink into) {
    into.i64(readAt.value()).varint(spared.size());
    spared.forEach(into::key);
  }

  public static ErasedRows decode(KeySpan span, ByteSource source) {
    Timestamp readAt = source.timestamp();
    int count = source.varint();
    List<Key> spared = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      spared.add(source.key());
    }
    return new ErasedRows(span, readAt, spared);
  }
}
