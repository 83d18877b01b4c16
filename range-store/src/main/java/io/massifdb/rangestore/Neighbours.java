package io.massifdb.rangestore;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.rangestore.replica.Replica;
import org.jspecify.annotations.Nullable;

/// A store's replicas of two adjacent ranges, with the descriptors that they had when they were
/// found.
record Neighbours(
    Replica left, RangeDescriptor leftRange, Replica right, RangeDescriptor rightRange) {
  /// Null if the two are not adjacent now.
  static @Nullable Neighbours of(Replica left, Replica right) {
    RangeDescriptor first = left.descriptor().orElse(null);
    RangeDescriptor second = right.descriptor().orElse(null);
    return first != null && second != null && first.span().end().equals(second.span().start())
        ? new Neighbours(left, first, right, second)
        : null;
  }

  Key boundary() {
    return leftRange.span().end();
  }

  KeySpan span() {
    return leftRange.span().hull(rightRange.span());
  }

  RangeStatistics statistics() {
    return left.size().statistics().plus(right.size().statistics());
  }
}
