package io.massifdb.expression.value;

import org.jspecify.annotations.Nullable;

/// Arithmetic on numbers that fit into a long each, with the scales of [NumericArithmetic]. Null
/// where the result does not fit.
public final class CompactDecimals {
  private static final long[] POWERS_OF_TEN = new long[19];

  static {
    POWERS_OF_TEN[0] = 1;
    for (int i = 1; i < POWERS_OF_TEN.length; i++) {
      POWERS_OF_TEN[i] = POWERS_OF_TEN[i - 1] * 10;
    }
  }

  private CompactDecimals() {}

  /// The sum of a number and `unscaled / 10^scale`.
  public static @Nullable Numeric add(Numeric a, long unscaled, int scale) {
    long x = a.unscaled();
    long y = unscaled;
    int digits = a.scale() - scale;
    if (digits > 0) {
      if (!canShift(y, digits)) {
        return null;
      }
      y *= POWERS_OF_TEN[digits];
    } else if (digits < 0) {
      if (!canShift(x, -digits)) {
        return null;
      }
      x *= POWERS_OF_TEN[-digits];
    }
    long sum = x + y;
    return ((x ^ sum) & (y ^ sum)) < 0 ? null : Numeric.of(sum, Math.max(a.scale(), scale));
  }

  public static @Nullable Numeric multiply(Numeric a, Numeric b) {
    long product = a.unscaled() * b.unscaled();
    return Math.multiplyHigh(a.unscaled(), b.unscaled()) == product >> 63
        ? Numeric.of(product, a.scale() + b.scale())
        : null;
  }

  /// Order of two numbers of which only one has to be brought to the scale of the other.
  ///
  /// @return null when that does not fit
  public static @Nullable Integer compare(long x, int scaleX, long y, int scaleY) {
    int digits = scaleX - scaleY;
    if (digits > 0) {
      return canShift(y, digits) ? Long.compare(x, y * POWERS_OF_TEN[digits]) : null;
    }
    return canShift(x, -digits) ? Long.compare(x * POWERS_OF_TEN[-digits], y) : null;
  }

  public static long shift(long value, int digits) {
    return value * POWERS_OF_TEN[digits];
  }

  /// Whether `value * 10^digits` fits into a long.
  public static boolean canShift(long value, int digits) {
    if (digits >= POWERS_OF_TEN.length) {
      return false;
    }
    long power = POWERS_OF_TEN[digits];
    return Math.multiplyHigh(value, power) == (value * power) >> 63;
  }
}
