package io.massifdb.expression.value;

/// A PostgreSQL interval: three parts that do not convert into each other, since months and days
/// have no fixed length. Comparison takes a month as 30 days and a day as 24 hours.
///
/// @param infinite whether it lies beyond all finite intervals. Its parts are then the greatest or
///   the least, as in PostgreSQL. They cannot be the only mark, since earlier releases have stored
///   them as finite values.
public record Interval(int months, int days, long micros, boolean infinite)
    implements Comparable<Interval> {
  public static final Interval INFINITY =
      new Interval(Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE, true);
  public static final Interval NEGATIVE_INFINITY =
      new Interval(Integer.MIN_VALUE, Integer.MIN_VALUE, Long.MIN_VALUE, true);
  public static final Interval ZERO = new Interval(0, 0, 0);
  public static final long MICROS_PER_DAY = 86_400_000_000L;

  public Interval(int months, int days, long micros) {
    this(months, days, micros, false);
  }

  public static Interval infinity(boolean positive) {
    return positive ? INFINITY : NEGATIVE_INFINITY;
  }

  /// Whether the parts are those by which PostgreSQL marks an infinity.
  public boolean hasExtremeParts() {
    Interval extreme = infinity(micros > 0);
    return micros == extreme.micros && days == extreme.days && months == extreme.months;
  }

  /// Reads the parts as PostgreSQL does, for which the extreme ones mean an infinity.
  public Interval withExtremesInfinite() {
    return hasExtremeParts() ? infinity(micros > 0) : this;
  }

  @Override
  public int compareTo(Interval other) {
    long days = wholeDays();
    long otherDays = other.wholeDays();
    return days != otherDays
        ? Long.compare(days, otherDays)
        : Long.compare(restMicros(), other.restMicros());
  }

  /// The length in days, rounded down. With [#restMicros] it decides order and equality.
  public long wholeDays() {
    if (infinite) {
      return micros > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
    }
    return months * 30L + days + Math.floorDiv(micros, MICROS_PER_DAY);
  }

  public long restMicros() {
    return infinite ? 0 : Math.floorMod(micros, MICROS_PER_DAY);
  }

  /// The canonical member of the class of equal intervals, for hashing and grouping.
  public Interval canonical() {
    long days = wholeDays();
    return infinite ? this : new Interval((int) (days / 30), (int) (days % 30), restMicros());
  }
}
