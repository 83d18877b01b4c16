package io.massifdb.rangestore.erasures;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Bounds a store's committed [Erasure]s in little memory: by one span for each index, and by their
/// newest commit. Readers elsewhere need not look for erasures. Immutable.
///
/// @param spans disjoint, and in key order
record ErasureBounds(List<KeySpan> spans, Timestamp newest) {
  static ErasureBounds storedIn(EngineReader engine) {
    List<KeySpan> spans = new ArrayList<>();
    Timestamp newest = Timestamp.ZERO;
    try (EngineIterator entries = Erasure.endingIn(engine, KeySpan.ALL)) {
      for (entries.seekToFirst(); entries.isValid(); entries.next()) {
        Erasure erasure = Erasure.decode(entries.key(), entries.value());
        append(erasure.span(), spans);
        newest = Timestamp.max(newest, erasure.committedAt());
      }
    }
    return new ErasureBounds(spans, newest);
  }

  private static void append(KeySpan span, List<KeySpan> to) {
    boolean joins =
        !to.isEmpty()
            && Keys.indexPrefix(to.getLast().start()).equals(Keys.indexPrefix(span.start()));
    to.add(joins ? to.removeLast().hull(span) : span);
  }

  ErasureBounds with(List<Erasure> added) {
    List<KeySpan> all = new ArrayList<>(spans);
    Timestamp latest = newest;
    for (Erasure erasure : added) {
      all.add(erasure.span());
      latest = Timestamp.max(latest, erasure.committedAt());
    }
    List<KeySpan> joined = new ArrayList<>();
    if (!all.isEmpty()) {
      KeySpans.union(all).all().forEach(span -> append(span, joined));
    }
    return new ErasureBounds(joined, latest);
  }

  /// Moves the start of each span that has lost erasures up to the first that is left.
  ///
  /// @param removed the keys of the family META among which entries were removed
  ErasureBounds without(KeySpan removed, EngineReader engine) {
    List<KeySpan> left = new ArrayList<>();
    for (KeySpan span : spans) {
      if (!LocalKeys.erasures(span).overlaps(removed)) {
        left.add(span);
        continue;
      }
      for (Erasure first : Erasure.overlapping(engine, span, 1)) {
        left.add(new KeySpan(first.span().start(), span.end()));
      }
    }
    return new ErasureBounds(left, newest);
  }

  /// False if no erased row has versions among the engine keys in [lower, upper).
  boolean mayCover(byte[] lower, byte[] upper) {
    int low = 0;
    int high = spans.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(spans.get(middle).start().bytes(), upper) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low > 0
        && Arrays.compareUnsigned(lower, VersionKey.upperBound(spans.get(low - 1).end())) < 0;
  }
}
