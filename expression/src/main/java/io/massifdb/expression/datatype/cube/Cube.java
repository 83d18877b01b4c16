package io.massifdb.expression.datatype.cube;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.nio.ByteBuffer;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/// A box between two opposite corners, read from its datum. The datum is PostgreSQL's binary form:
/// the number of dimensions with the sign bit set for a point, then the coordinates of the first
/// corner and, unless it is a point, of the second. Along an axis that it lacks, a cube lies at 0.
final class Cube {
  static final int DIMENSIONS_MAX = 100;

  private final ByteBuffer datum;

  Cube(Object datum) {
    this.datum = ByteBuffer.wrap((byte[]) datum);
  }

  static byte[] point(double... coordinates) {
    ByteBuffer datum = ByteBuffer.allocate(Integer.BYTES + coordinates.length * Double.BYTES);
    datum.putInt(coordinates.length | Integer.MIN_VALUE).asDoubleBuffer().put(coordinates);
    return datum.array();
  }

  /// Returns the datum of a cube, which is a point if the corners are equal.
  static byte[] between(double[] first, double[] second) {
    if (IntStream.range(0, first.length).allMatch(i -> first[i] == second[i])) {
      return point(first);
    }
    ByteBuffer datum = ByteBuffer.allocate(Integer.BYTES + 2 * first.length * Double.BYTES);
    datum.putInt(first.length).asDoubleBuffer().put(first).put(second);
    return datum.array();
  }

  static byte[] between(int dimensions, IntToDoubleFunction first, IntToDoubleFunction second) {
    return between(corner(dimensions, first), corner(dimensions, second));
  }

  static double[] corner(int dimensions, IntToDoubleFunction coordinate) {
    return IntStream.range(0, dimensions).mapToDouble(coordinate).toArray();
  }

  static void requireDimensions(int count, SqlState state, String message) {
    if (count > DIMENSIONS_MAX) {
      throw new SqlException(state, message)
          .withDetail("A cube cannot have more than " + DIMENSIONS_MAX + " dimensions.");
    }
  }

  /// Unlike `Math.min`, this gives the second number if they are unordered or both zero.
  static double least(double one, double other) {
    return one < other ? one : other;
  }

  static double greatest(double one, double other) {
    return one > other ? one : other;
  }

  int dimensions() {
    return datum.getInt(0) & Integer.MAX_VALUE;
  }

  boolean isPoint() {
    return datum.getInt(0) < 0;
  }

  double first(int axis) {
    return axis >= 0 && axis < dimensions() ? coordinate(axis) : 0;
  }

  double second(int axis) {
    return axis >= 0 && axis < dimensions()
        ? coordinate(isPoint() ? axis : dimensions() + axis)
        : 0;
  }

  private double coordinate(int place) {
    return datum.getDouble(Integer.BYTES + place * Double.BYTES);
  }

  double low(int axis) {
    return least(first(axis), second(axis));
  }

  double high(int axis) {
    return greatest(first(axis), second(axis));
  }

  /// As in PostgreSQL, the axes that the inner cube lacks are not compared.
  boolean contains(Cube inner) {
    for (int i = 0; i < inner.dimensions(); i++) {
      if (low(i) > inner.low(i) || high(i) < inner.high(i)) {
        return false;
      }
    }
    return true;
  }

  boolean overlaps(Cube other) {
    for (int i = 0; i < Math.max(dimensions(), other.dimensions()); i++) {
      if (low(i) > other.high(i) || high(i) < other.low(i)) {
        return false;
      }
    }
    return true;
  }

  /// The distance along one axis.
  double gap(Cube other, int axis) {
    return high(axis) < other.low(axis)
        ? other.low(axis) - high(axis)
        : low(axis) > other.high(axis) ? low(axis) - other.high(axis) : 0;
  }

  double distance(Cube other) {
    double squares = 0;
    for (int i = 0; i < Math.max(dimensions(), other.dimensions()); i++) {
      double gap = gap(other, i);
      squares += gap * gap;
    }
    return Math.sqrt(squares);
  }

  /// Moves each side outwards, or inwards at most to the centre.
  ///
  /// @param wanted the number of dimensions that a positive radius gives at least
  byte[] enlarged(double radius, int wanted) {
    int count = Math.max(dimensions(), radius > 0 ? Math.min(wanted, DIMENSIONS_MAX) : 0);
    double[] lows = corner(count, i -> low(i) - radius);
    double[] highs = corner(count, i -> high(i) + radius);
    for (int i = 0; i < count; i++) {
      if (lows[i] > highs[i]) {
        lows[i] = (lows[i] + highs[i]) / 2;
        highs[i] = lows[i];
      }
    }
    return between(lows, highs);
  }
}
