package io.massifdb.kvapi;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// Sorts and merges spans as [KeySpans] requires.
public final class SpanUnion {
  private SpanUnion() {}

  /// The same keys in key order; spans that overlap become one.
  public static List<KeySpan> of(Collection<KeySpan> spans) {
    List<KeySpan> union = new ArrayList<>();
    for (KeySpan span : spans.stream().sorted(Comparator.comparing(KeySpan::start)).toList()) {
      boolean joins = !union.isEmpty() && union.getLast().overlaps(span);
      union.add(joins ? union.removeLast().hull(span) : span);
    }
    return union;
  }
}
