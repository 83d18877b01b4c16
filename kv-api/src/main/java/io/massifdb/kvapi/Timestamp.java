package io.massifdb.kvapi;

/// A point in the total order of all transactions. It is one positive long with 45 bits of
/// milliseconds since 1970 and an 18-bit counter that carries into them. Every timestamp at which
/// anything is read, refreshed, written or committed was issued by the oracle (R1); none is derived
/// by adding one.
public record Timestamp(long value) implements Comparable<Timestamp> {
  public static final int COUNTER_BITS = 18;

  private static final long COUNTER_ONES = (1L << COUNTER_BITS) - 1;

  /// Sorts before every other timestamp. It stands for "none" where comparisons must still work.
  public static final Timestamp ZERO = new Timestamp(0);

  public static final Timestamp MAX = new Timestamp(Long.MAX_VALUE);

  public Timestamp {
    if (value < 0) {
      throw new IllegalArgumentException("negative timestamp " + value);
    }
  }

  public static Timestamp ofMillis(long millis) {
    return new Timestamp(millis << COUNTER_BITS);
  }

  /// Returns the last timestamp of a millisecond, which the oracle never issues. Snapshots that
  /// clients choose use it, so they never equal a transaction's timestamp (scenario F16).
  public static Timestamp endOfMillis(long millis) {
    return new Timestamp(millis << COUNTER_BITS | COUNTER_ONES);
  }

  /// Whether a client chose this timestamp ([#endOfMillis]) instead of the oracle issuing it.
  public boolean isChosen() {
    return (value & COUNTER_ONES) == COUNTER_ONES;
  }

  /// Returns an earlier timestamp with the same counter. Use it as a bound, never to read or write
  /// at.
  public Timestamp minusMillis(long millis) {
    long whole = millis();
    return whole < millis ? ZERO : new Timestamp(value - (millis << COUNTER_BITS));
  }

  public long millis() {
    return value >>> COUNTER_BITS;
  }

  public int counter() {
    return (int) (value & ((1L << COUNTER_BITS) - 1));
  }

  public boolean isBefore(Timestamp other) {
    return value < other.value;
  }

  public boolean isAfter(Timestamp other) {
    return value > other.value;
  }

  public static Timestamp max(Timestamp left, Timestamp right) {
    return left.value >= right.value ? left : right;
  }

  public static Timestamp min(Timestamp left, Timestamp right) {
    return left.value <= right.value ? left : right;
  }

  @Override
  public int compareTo(Timestamp other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return millis() + "." + counter();
  }
}
