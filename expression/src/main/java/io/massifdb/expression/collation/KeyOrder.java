package io.massifdb.expression.collation;

import java.util.Arrays;

/// Sort keys for types whose datums do not compare correctly as they are.
public interface KeyOrder {
  /// Keys compare without sign as the values do, and equal values have equal keys. Indexes store
  /// them, so they never change.
  byte[] key(Object value);

  /// The value itself if [#isExact]; else one that stands for it in messages.
  Object value(byte[] key);

  /// Whether equal values are identical. If not, an index stores the value beside its key.
  default boolean isExact() {
    return false;
  }

  default int compare(Object left, Object right) {
    return Arrays.compareUnsigned(key(left), key(right));
  }
}
