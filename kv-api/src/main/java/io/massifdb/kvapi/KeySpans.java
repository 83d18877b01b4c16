package io.massifdb.kvapi;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The spans that one scan reads: at least one, in key order, without overlaps.
public record KeySpans(List<KeySpan> all) {
  public KeySpans {
    all = List.copyOf(all);
    if (all.isEmpty()) {
      throw new IllegalArgumentException("no span");
    }
    for (int i = 1; i < all.size(); i++) {
      if (all.get(i - 1).end().compareTo(all.get(i).start()) > 0) {
        throw new IllegalArgumentException("spans out of order: " + all);
      }
    }
  }

  public static KeySpans of(KeySpan span) {
    return new KeySpans(List.of(span));
  }

  /// The keys of any of the spans, which may overlap and come in any order.
  public static KeySpans union(List<KeySpan> spans) {
    List<KeySpan> sorted = new ArrayList<>(spans);
    sorted.sort(Comparator.comparing(KeySpan::start));
    List<KeySpan> apart = new ArrayList<>();
    for (KeySpan span : sorted) {
      if (apart.isEmpty() || apart.getLast().end().compareTo(span.start()) < 0) {
        apart.add(span);
      } else if (!apart.getLast().contains(span)) {
        apart.add(new KeySpan(apart.removeLast().start(), span.end()));
      }
    }
    return new KeySpans(apart);
  }

  public boolean isSingle() {
    return all.size() == 1;
  }

  /// Returns the span from the first key to the last, including the gaps.
  public KeySpan hull() {
    return isSingle() ? all.getFirst() : new KeySpan(all.getFirst().start(), all.getLast().end());
  }

  public boolean contains(Key key) {
    return firstEndingAfter(key).contains(key);
  }

  public boolean overlaps(KeySpan span) {
    return firstEndingAfter(span.start()).overlaps(span);
  }

  /// Returns the last span if none ends after the key.
  private KeySpan firstEndingAfter(Key key) {
    int low = 0;
    int high = all.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (key.compareTo(all.get(middle).end()) < 0) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return all.get(low);
  }

  /// Returns the parts of the spans inside `bounds`, or null if there are none.
  public @Nullable KeySpans within(KeySpan bounds) {
    if (bounds.contains(hull())) {
      return this;
    }
    List<KeySpan> parts = new ArrayList<>();
    for (KeySpan span : all) {
      KeySpan part = span.intersect(bounds);
      if (part != null) {
        parts.add(part);
      }
    }
    return parts.isEmpty() ? null : new KeySpans(parts);
  }

  /// The same spans, or their hull when there are more than `countMax`.
  public List<KeySpan> atMost(int countMax) {
    return all.size() <= countMax ? all : List.of(hull());
  }

  @Override
  public String toString() {
    return isSingle() ? hull().toString() : all.size() + " spans in " + hull();
  }
}
