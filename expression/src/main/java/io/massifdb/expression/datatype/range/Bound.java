package io.massifdb.expression.datatype.range;

import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// One end of a range. Bounds are ordered by the place that they mark between values: `[5` and `5]`
/// lie at 5, `5)` just before it and `(5` just behind it.
///
/// @param value a datum of the subtype; null when the range has no end on this side
public record Bound(@Nullable Object value, SqlType subtype, boolean inclusive, boolean lower)
    implements Comparable<Bound> {
  public Bound {
    inclusive = inclusive && value != null;
  }

  static Bound none(boolean lower) {
    return new Bound(null, SqlType.UNKNOWN, false, lower);
  }

  private int compareValues(Object left, Object right) {
    return left instanceof Long number
        ? number.compareTo((Long) right)
        : Comparisons.compare(left, right, subtype);
  }

  @Override
  public int compareTo(Bound other) {
    if (value == null || other.value == null) {
      return Integer.compare(infinity(), other.infinity());
    }
    int order = compareValues(value, other.value);
    return order != 0 ? order : Integer.compare(offset(), other.offset());
  }

  /// The bound of what lies on the other side of this one.
  Bound opposite() {
    return new Bound(value, subtype, !inclusive, !lower);
  }

  /// Whether nothing lies between this upper bound and the lower one, and nothing in both.
  boolean touches(Bound next) {
    return value != null
        && next.value != null
        && inclusive != next.inclusive
        && compareValues(value, next.value) == 0;
  }

  /// The position relative to the value: -1 just before, 0 at, 1 just after.
  int offset() {
    return inclusive ? 0 : lower ? 1 : -1;
  }

  private int infinity() {
    return value != null ? 0 : lower ? -1 : 1;
  }
}
