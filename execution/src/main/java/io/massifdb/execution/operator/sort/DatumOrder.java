package io.massifdb.execution.operator.sort;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.DoubleVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.NumericVector;
import io.massifdb.expression.vector.ObjectVector;
import io.massifdb.expression.vector.Vector;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// PostgreSQL's order of values of one type. NaN is above all numbers and equal to itself, -0
/// equals 0, text is ordered by code points, and padding of `character` does not count.
public final class DatumOrder {
  private DatumOrder() {}

  /// Order of two values that are not NULL.
  public static int compare(Vector left, int leftRow, Vector right, int rightRow) {
    return switch (left) {
      case LongVector longs ->
          Long.compare(longs.getLong(leftRow), ((LongVector) right).getLong(rightRow));
      case DoubleVector doubles ->
          compareDoubles(doubles.getDouble(leftRow), ((DoubleVector) right).getDouble(rightRow));
      case BytesVector bytes -> compareBytes(bytes, leftRow, (BytesVector) right, rightRow);
      case NumericVector numbers -> numbers.compare(leftRow, (NumericVector) right, rightRow);
      case ObjectVector objects ->
          compareObjects(present(objects.get(leftRow)), present(right.get(rightRow)));
    };
  }

  static int compareDoubles(double left, double right) {
    // Adding 0.0 turns -0.0 into 0.0; Double.compare already has NaN on top.
    return Double.compare(left + 0.0, right + 0.0);
  }

  private static int compareBytes(BytesVector left, int leftRow, BytesVector right, int rightRow) {
    if (!DataTypes.sortsAsDatum(left.type())) {
      return Comparisons.compare(
          present(left.get(leftRow)), present(right.get(rightRow)), left.type());
    }
    if (left.type().kind() != TypeKind.CHAR) {
      return left.compare(leftRow, right, rightRow);
    }
    return Arrays.compareUnsigned(
        left.data(),
        left.start(leftRow),
        left.unpaddedEnd(leftRow),
        right.data(),
        right.start(rightRow),
        right.unpaddedEnd(rightRow));
  }

  /// Order of boxed values; NULL is above everything.
  static int compareNullable(@Nullable Object left, @Nullable Object right) {
    if (left == null) {
      return right == null ? 0 : 1;
    }
    if (right == null) {
      return -1;
    }
    return compareObjects(left, right);
  }

  static int compareObjects(Object left, Object right) {
    return switch (left) {
      case Numeric numeric -> numeric.compareTo((Numeric) right);
      case Interval interval -> interval.compareTo((Interval) right);
      case ArrayValue array when !DataTypes.sortsAsDatum(array.element()) ->
          Comparisons.compare(left, right, SqlType.array(array.element()));
      case RecordValue row when !Each.all(row.types(), DataTypes::sortsAsDatum) ->
          Comparisons.compare(left, right, SqlType.RECORD);
      case ArrayValue array -> compareArrays(array, (ArrayValue) right);
      case RecordValue row -> compareLists(row.values(), ((RecordValue) right).values());
      case Boolean truth -> Boolean.compare(truth, (Boolean) right);
      case Double number -> compareDoubles(number, (Double) right);
      case Long number -> Long.compare(number, (Long) right);
      case String text -> compareTexts(text, (String) right);
      case byte[] bytes -> Arrays.compareUnsigned(bytes, (byte[]) right);
      case UUID uuid -> Comparisons.compareUuids(uuid, (UUID) right);
      default -> throw new AssertionError("no order for " + left.getClass());
    };
  }

  private static int compareArrays(ArrayValue left, ArrayValue right) {
    int byValues = compareLists(left.values(), right.values());
    if (byValues != 0) {
      return byValues;
    }
    int byRank = Integer.compare(left.dimensions().size(), right.dimensions().size());
    if (byRank != 0) {
      return byRank;
    }
    int byDimensions = compareIntegers(left.dimensions(), right.dimensions());
    return byDimensions != 0
        ? byDimensions
        : compareIntegers(left.lowerBounds(), right.lowerBounds());
  }

  private static int compareIntegers(List<Integer> left, List<Integer> right) {
    for (int i = 0; i < left.size(); i++) {
      int order = Integer.compare(left.get(i), right.get(i));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private static int compareLists(
      List<? extends @Nullable Object> left, List<? extends @Nullable Object> right) {
    int common = Math.min(left.size(), right.size());
    for (int i = 0; i < common; i++) {
      int order = compareNullable(left.get(i), right.get(i));
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(left.size(), right.size());
  }

  /// By code points, which is the order of the UTF-8 bytes (Java's own order is that of UTF-16).
  private static int compareTexts(String left, String right) {
    int common = Math.min(left.length(), right.length());
    for (int i = 0; i < common; i++) {
      char a = left.charAt(i);
      char b = right.charAt(i);
      if (a != b) {
        boolean bothSurrogates = Character.isSurrogate(a) == Character.isSurrogate(b);
        return bothSurrogates ? Character.compare(a, b) : Character.isSurrogate(a) ? 1 : -1;
      }
    }
    return Integer.compare(left.length(), right.length());
  }

  private static Object present(@Nullable Object value) {
    if (value == null) {
      throw new AssertionError("NULL has no order");
    }
    return value;
  }
}
