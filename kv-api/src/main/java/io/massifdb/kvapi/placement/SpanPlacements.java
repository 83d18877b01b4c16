package io.massifdb.kvapi.placement;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The [Placement] of every key. A boundary is a key at which the placement changes. Immutable.
public final class SpanPlacements {
  public static final SpanPlacements DEFAULT = of(Placement.DEFAULT, Map.of());

  private final NavigableMap<Key, Placement> byStart;

  private SpanPlacements(NavigableMap<Key, Placement> byStart) {
    this.byStart = byStart;
  }

  /// @param starts each placement holds from its key to the next one
  public static SpanPlacements of(Placement first, Map<Key, Placement> starts) {
    NavigableMap<Key, Placement> byStart = new TreeMap<>(Map.of(Key.MIN, first));
    new TreeMap<>(starts)
        .forEach((start, placement) -> {
          if (!placement.equals(byStart.lastEntry().getValue())) {
            byStart.put(start, placement);
          }
        });
    return new SpanPlacements(byStart);
  }

  public Placement at(Key key) {
    return Objects.requireNonNull(byStart.floorEntry(key)).getValue();
  }

  public boolean isBoundary(Key key) {
    return !key.equals(Key.MIN) && byStart.containsKey(key);
  }

  /// Returns the boundaries strictly inside the span, in order.
  public List<Key> boundariesIn(KeySpan span) {
    return List.copyOf(byStart.subMap(span.start(), false, span.end(), false).keySet());
  }

  /// Returns the longest retention of any key in the span. `usual` applies where none is set.
  public Duration gcTtl(KeySpan span, Duration usual) {
    Duration longest = Objects.requireNonNullElse(at(span.start()).gcTtl(), usual);
    for (Key boundary : boundariesIn(span)) {
      Duration ttl = Objects.requireNonNullElse(at(boundary).gcTtl(), usual);
      longest = ttl.compareTo(longest) > 0 ? ttl : longest;
    }
    return longest;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SpanPlacements placements && byStart.equals(placements.byStart);
  }

  @Override
  public int hashCode() {
    return byStart.hashCode();
  }
}
