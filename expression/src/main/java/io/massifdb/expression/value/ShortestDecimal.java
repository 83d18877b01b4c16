package io.massifdb.expression.value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/// The digits that PostgreSQL prints for a finite float: as few as possible, of a number that is
/// nearer to it than to either neighbour. Java's digits differ in two cases. Java prints at least
/// two, and it takes a number exactly halfway to a neighbour if that would be read as the float.
final class ShortestDecimal {
  private static final BigDecimal HALF = new BigDecimal("0.5");

  private ShortestDecimal() {}

  static BigDecimal ofDouble(double value) {
    double size = Math.abs(value);
    BigDecimal digits = new BigDecimal(Double.toString(size));
    // In between, one digit is never enough where Java prints two, and halfway points are long.
    if (size < Double.MIN_NORMAL || size >= 0x1p53) {
      digits = corrected(digits, size, size - Math.nextDown(size), Math.ulp(size));
    }
    return value < 0 ? digits.negate() : digits;
  }

  static BigDecimal ofFloat(float value) {
    float size = Math.abs(value);
    BigDecimal digits = new BigDecimal(Float.toString(size));
    if (size < Float.MIN_NORMAL || size >= 0x1p24f) {
      digits = corrected(digits, size, size - Math.nextDown(size), Math.ulp(size));
    }
    return value < 0 ? digits.negate() : digits;
  }

  /// @param below the distance to the next smaller float
  /// @param above the distance to the next larger one
  private static BigDecimal corrected(BigDecimal java, double size, double below, double above) {
    BigDecimal exact = new BigDecimal(size);
    BigDecimal low = exact.subtract(new BigDecimal(below).multiply(HALF));
    BigDecimal high = exact.add(new BigDecimal(above).multiply(HALF));
    int printed = java.stripTrailingZeros().precision();
    for (int digits = printed <= 2 ? 1 : printed; ; digits++) {
      BigDecimal nearer = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
      if (isBetween(low, nearer, high)) {
        return nearer;
      }
      // Above a power of two the gap is twice as wide as below it.
      BigDecimal larger = exact.round(new MathContext(digits, RoundingMode.UP));
      if (isBetween(low, larger, high)) {
        return larger;
      }
    }
  }

  private static boolean isBetween(BigDecimal low, BigDecimal number, BigDecimal high) {
    return low.compareTo(number) < 0 && number.compareTo(high) < 0;
  }
}
