package io.massifdb.cluster.holds;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.SpanUnion;
import io.massifdb.kvapi.Timestamp;
import java.util.List;

/// Protects history from garbage collection, so that the spans and the catalog stay readable at
/// `at`, along with their later changes.
///
/// @param owner who may advance or release the hold
/// @param lost whether the hold has passed its bound and no longer protects anything
public record Hold(
    String name, String owner, List<KeySpan> spans, Timestamp at, HoldBound bound, boolean lost) {
  public Hold {
    spans = List.copyOf(SpanUnion.of(spans));
    if (name.isEmpty() || name.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("no name of a hold");
    }
    if (!spans.isEmpty() && spans.getFirst().start().compareTo(Keys.CATALOG_START) < 0) {
      throw new IllegalArgumentException("the system area and the directory have no history");
    }
  }

  public Hold(String name, String owner, List<KeySpan> spans, Timestamp at, HoldBound bound) {
    this(name, owner, spans, at, bound, false);
  }

  /// The last millisecond of the hold, unless it is moved.
  public long endMillis() {
    return bound.endMillis(at);
  }

  Hold asLost() {
    return new Hold(name, owner, spans, at, bound, true);
  }

  /// Whether this hold protects everything that `other` does.
  boolean covers(Hold other) {
    return !at.isAfter(other.at)
        && other.spans.stream()
            .allMatch(span -> spans.stream().anyMatch(own -> own.contains(span)));
  }
}
