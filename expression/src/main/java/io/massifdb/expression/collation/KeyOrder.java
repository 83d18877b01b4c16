package io.massifdb.expression.collation;

import java.util.Arrays;

/// The order and equality of values whose datums do not show them: sort keys.
public interface KeyOrder {
  /// Keys compare without sign as the values do, and equal values have equal keys. Indexes store
  /// them, so they never change.
  byte[] key(Object value);

  /// The value itself if [#isExact]; else one that stands for it in messages.
  Object value(byte[] key);

  /// Whether equal values are the same. If not, an index stores the value beside its key.
  default boolean isExact() {
    return false;
  }

  default int compare(Object left, Object right) {
    return Arrays.compareUnsigned(key(left), key(right));
  }
}
