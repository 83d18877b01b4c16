package io.massifdb.execution.operator.join;

import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import org.jspecify.annotations.Nullable;

/// Join keys that are whole numbers close together, as serial keys are. A key's distance from the
/// smallest one is its number, so no hash table is needed.
record DenseKeys(long minimum, long maximum) {
  /// Up to this ratio, one int per value in the range takes no more memory than a hash table.
  private static final int RANGE_PER_ROW_MAX = 8;

  /// Returns the range of the non-NULL keys, or null if they are not integers, there are none, or
  /// they are too far apart.
  static @Nullable DenseKeys of(Vector keys, int rows) {
    if (!(keys instanceof LongVector numbers)) {
      return null;
    }
    long minimum = Long.MAX_VALUE;
    long maximum = Long.MIN_VALUE;
    for (int row = 0; row < rows; row++) {
      if (!numbers.isNull(row)) {
        minimum = Math.min(minimum, numbers.getLong(row));
        maximum = Math.max(maximum, numbers.getLong(row));
      }
    }
    long rangeMax = Math.min((long) rows * RANGE_PER_ROW_MAX, 1 << 28);
    return minimum <= maximum && Long.compareUnsigned(maximum - minimum, rangeMax) < 0
        ? new DenseKeys(minimum, maximum)
        : null;
  }

  int size() {
    return (int) (maximum - minimum) + 1;
  }

  /// [KeyTable#ABSENT] for NULL and for a key outside of the range.
  int number(Vector keys, int row) {
    if (keys.isNull(row)) {
      return KeyTable.ABSENT;
    }
    long key = ((LongVector) keys).getLong(row);
    return key < minimum || key > maximum ? KeyTable.ABSENT : (int) (key - minimum);
  }
}
