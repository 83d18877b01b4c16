package io.massifdb.rangestore.deadspans;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// A span in which every row is deleted and no version is newer than `since`.
///
/// @param rows the hull of the deleted rows that scans saw; it decides only which parts are worth
///   keeping
record DeadSpan(KeySpan keys, Timestamp since, KeySpan rows, Weight weight) {
  /// The objects of one span and its node in the map, without the bytes of the keys.
  private static final int OVERHEAD_BYTES = 300;

  /// The iterator steps that a span saves. When a write cuts the span, their distribution is
  /// unknown, so the parts share them equally. Changed under the cache's lock.
  static final class Weight {
    private final AtomicLong steps;
    private final AtomicLong parts = new AtomicLong(1);

    Weight(long steps) {
      this.steps = new AtomicLong(steps);
    }

    long share() {
      return steps.get() / parts.get();
    }

    void addPart() {
      parts.incrementAndGet();
    }

    void reduceShare(long by) {
      steps.set(Math.max(0, steps.get() - by * parts.get()));
    }
  }

  /// The parts outside `cut` that hold deleted rows.
  List<DeadSpan> without(KeySpan cut) {
    if (!keys.overlaps(cut)) {
      return List.of(this);
    }
    List<DeadSpan> parts = new ArrayList<>(2);
    addPart(keys.start(), cut.start(), parts);
    addPart(cut.end(), keys.end(), parts);
    if (parts.size() == 2) {
      weight.addPart();
    }
    return Collections.unmodifiableList(parts);
  }

  private void addPart(Key from, Key to, List<DeadSpan> parts) {
    if (from.compareTo(to) < 0) {
      KeySpan part = new KeySpan(from, to);
      KeySpan rowsOfPart = part.intersect(rows);
      if (rowsOfPart != null) {
        parts.add(new DeadSpan(part, since, rowsOfPart, weight));
      }
    }
  }

  long bytes() {
    return OVERHEAD_BYTES
        + (long) keys.start().length()
        + keys.end().length()
        + rows.start().length()
        + rows.end().length();
  }
}
