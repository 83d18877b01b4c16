package io.massifdb.sqlengine.execution.history;

import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.SnapshotTooOldException;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// Finds how far back changes can be read. No request tells a range's garbage collection threshold,
/// so this searches for it.
record HistoryHorizon(ChangeReader changes) {
  static final Duration PAGE_BUDGET = Duration.ofSeconds(10);

  /// The earliest time from `floor` on since which all the spans have their history; at most
  /// `ceiling`.
  Timestamp begin(List<KeySpan> spans, Timestamp floor, Timestamp ceiling) {
    Timestamp begin = floor;
    if (!spans.isEmpty()) {
      for (KeySpans ofRange : changes.byRange(KeySpans.union(spans), PAGE_BUDGET)) {
        KeySpan probe = KeySpan.of(ofRange.hull().start());
        if (begin.isBefore(ceiling) && !isKept(probe, begin)) {
          begin = Timestamp.min(search(probe, begin.millis() - 1, ceiling.millis()), ceiling);
        }
      }
    }
    return begin;
  }

  /// Runs a read that needs the history of the spans from a given time on, at first from `floor`.
  /// Garbage collection may pass that time at any moment, also just after [#begin] has returned it.
  /// The read then runs again from where the history begins by now, which is `ceiling` at most.
  <T> T read(
      List<KeySpan> spans, Timestamp floor, Timestamp ceiling, Function<Timestamp, T> readFrom) {
    Timestamp from = floor;
    while (true) {
      try {
        return readFrom.apply(from);
      } catch (SnapshotTooOldException e) {
        Timestamp later = begin(spans, from, ceiling);
        if (!later.isAfter(from)) {
          throw e;
        }
        from = later;
      }
    }
  }

  private Timestamp search(KeySpan probe, long goneMillis, long lastMillis) {
    long gone = goneMillis;
    long kept = lastMillis;
    while (kept - gone > 1) {
      long middle = gone + (kept - gone) / 2;
      if (isKept(probe, Timestamp.endOfMillis(middle))) {
        kept = middle;
      } else {
        gone = middle;
      }
    }
    return Timestamp.endOfMillis(kept);
  }

  private boolean isKept(KeySpan probe, Timestamp at) {
    Work.checkpoint();
    try {
      var _ = changes.page(ChangeQuery.all(probe, at, at), null, PAGE_BUDGET);
      return true;
    } catch (SnapshotTooOldException _) {
      return false;
    }
  }
}
