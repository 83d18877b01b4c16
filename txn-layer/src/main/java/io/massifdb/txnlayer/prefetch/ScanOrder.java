package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeLocation;
import org.jspecify.annotations.Nullable;

/// The direction of a scan. A boundary lies just below its key in both directions.
public enum ScanOrder {
  ASCENDING,
  DESCENDING;

  /// Returns the boundary at which a scan of the spans begins.
  Key start(KeySpans spans) {
    return this == ASCENDING ? spans.hull().start() : spans.hull().end();
  }

  /// Returns the boundary at which a scan of the spans ends.
  public Key end(KeySpans spans) {
    return this == ASCENDING ? spans.hull().end() : spans.hull().start();
  }

  /// Returns what a scan reads before it reaches the boundary, or null if that is nothing.
  public @Nullable KeySpans before(KeySpans spans, Key boundary) {
    KeySpan hull = spans.hull();
    return within(spans, this == ASCENDING ? hull.before(boundary) : hull.from(boundary));
  }

  /// Returns what a scan reads once it has reached the boundary, or null if that is nothing.
  public @Nullable KeySpans after(KeySpans spans, Key boundary) {
    KeySpan hull = spans.hull();
    return within(spans, this == ASCENDING ? hull.from(boundary) : hull.before(boundary));
  }

  /// Returns what one request can read of the spans, in the range in which their scan begins. A
  /// range reads only one span backwards.
  public KeySpans firstPart(KeySpans spans, RangeLocation range) {
    KeySpans part = spans.within(range.descriptor().span());
    if (part == null) {
      throw new AssertionError("range " + range + " does not hold any of " + spans);
    }
    return this == ASCENDING || part.isSingle() ? part : KeySpans.of(part.all().getLast());
  }

  /// Like [#firstPart], but returns null if the range is not cached.
  public @Nullable KeySpans firstCachedPart(KeySpans spans, RangeCache cache) {
    RangeLocation range =
        this == ASCENDING ? cache.find(start(spans)) : cache.findBefore(start(spans));
    return range == null ? null : firstPart(spans, range);
  }

  private static @Nullable KeySpans within(KeySpans spans, @Nullable KeySpan bounds) {
    return bounds == null ? null : spans.within(bounds);
  }
}
