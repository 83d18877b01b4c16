package io.massifdb.kvapi.port;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import java.util.List;

/// The history that retention and holds require. The catalog is kept as long as any other history,
/// because rows cannot be decoded without it. Immutable.
///
/// @param knownAt allocated before the holds were read, so a missing hold was written later
public record KeptHistory(Timestamp knownAt, Retention retention, List<Held> holds) {
  public static final KeySpan CATALOG = new KeySpan(Keys.CATALOG_START, Keys.TABLES_START);

  /// Reads of the spans at `at` or later must stay possible.
  public record Held(List<KeySpan> spans, Timestamp at) {}

  /// Returns a copy that ignores retention, for use when a disk is full.
  public KeptHistory onlyHolds() {
    return new KeptHistory(knownAt, (_, _) -> Duration.ZERO, holds);
  }

  public Duration ttl(KeySpan span, Duration clusterTtl) {
    if (!span.overlaps(CATALOG)) {
      return retention.longest(span, clusterTtl);
    }
    Duration longest = retention.longest(KeySpan.ALL, clusterTtl);
    return longest.compareTo(clusterTtl) > 0 ? longest : clusterTtl;
  }

  /// The highest garbage collection threshold that a range with this span may get.
  public Timestamp oldest(KeySpan span, Duration clusterTtl) {
    Timestamp oldest = knownAt.minusMillis(ttl(span, clusterTtl).toMillis());
    for (Held held : holds) {
      if (held.at().isBefore(oldest)
          && (span.overlaps(CATALOG) || held.spans().stream().anyMatch(span::overlaps))) {
        oldest = held.at();
      }
    }
    return oldest;
  }
}
