package io.massifdb.expression.datatype.range;

/// The values between two bounds. Of a discrete subtype the bounds are `[a,b)`.
public record Range(Bound lower, Bound upper) implements Comparable<Range> {
  /// Its lower bound is above all values, and its upper bound below all.
  public static final Range EMPTY = new Range(Bound.none(false), Bound.none(true));

  static Range between(Bound lower, Bound upper) {
    return lower.compareTo(upper) > 0 ? EMPTY : new Range(lower, upper);
  }

  public boolean isEmpty() {
    return !lower.lower();
  }

  public boolean overlaps(Range other) {
    return !isEmpty() && !other.isEmpty() && !isBefore(other) && !other.isBefore(this);
  }

  public boolean contains(Range other) {
    return other.isEmpty()
        || (lower.compareTo(other.lower) <= 0 && upper.compareTo(other.upper) >= 0);
  }

  public boolean isAdjacent(Range other) {
    return upper.touches(other.lower) || other.upper.touches(lower);
  }

  /// Whether this range is entirely below the other. Neither may be empty.
  boolean isBefore(Range other) {
    return upper.compareTo(other.lower) < 0;
  }

  Range intersection(Range other) {
    return between(greater(lower, other.lower), lesser(upper, other.upper));
  }

  /// The least range that contains both.
  Range hull(Range other) {
    return new Range(lesser(lower, other.lower), greater(upper, other.upper));
  }

  @Override
  public int compareTo(Range other) {
    if (isEmpty() || other.isEmpty()) {
      return Boolean.compare(other.isEmpty(), isEmpty());
    }
    int order = lower.compareTo(other.lower);
    return order != 0 ? order : upper.compareTo(other.upper);
  }

  private static Bound lesser(Bound one, Bound other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static Bound greater(Bound one, Bound other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
