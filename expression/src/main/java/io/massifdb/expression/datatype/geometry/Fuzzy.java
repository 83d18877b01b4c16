package io.massifdb.expression.datatype.geometry;

/// Comparisons of coordinates, which in PostgreSQL ignore differences up to a millionth.
public final class Fuzzy {
  public static final double EPSILON = 1e-6;

  private Fuzzy() {}

  static boolean equal(double left, double right) {
    return left == right || Math.abs(left - right) <= EPSILON;
  }

  static boolean less(double left, double right) {
    return left + EPSILON < right;
  }

  static boolean atMost(double left, double right) {
    return left <= right + EPSILON;
  }
}
