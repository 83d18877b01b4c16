package io.massifdb.expression.function.array;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.ElementList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `array[i] = value`, as UPDATE has it: `array_set(array, value, i)`.
public final class ArrayElements {
  private static final int ELEMENTS_MAX = 10_000_000;
  private static final int DIMENSIONS_MAX = 6;

  private ArrayElements() {}

  /// Raises 54000 if an array would have too many elements.
  public static void requireSize(long elements) {
    if (elements < 0 || elements > ELEMENTS_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "array size exceeds the maximum allowed (" + ELEMENTS_MAX + ")");
    }
  }

  /// @param a the array, the new element, the subscripts
  static ArrayValue set(@Nullable Object[] a, SqlType element) {
    List<Integer> subscripts = subscripts(a, 2);
    if (!(a[0] instanceof ArrayValue array) || array.isEmpty()) {
      List<Integer> ones = Collections.nCopies(subscripts.size(), 1);
      return new ArrayValue(element, Collections.singletonList(a[1]), ones, subscripts)
          .requireBounds();
    }
    if (array.dimensions().size() != subscripts.size()) {
      throw wrongSubscripts();
    }
    return subscripts.size() == 1
        ? inLine(array, subscripts.getFirst(), a[1])
        : inTable(array, subscripts, a[1]);
  }

  /// An array of one dimension grows up to the subscript, filled with NULL.
  static ArrayValue inLine(ArrayValue array, int subscript, @Nullable Object value) {
    int first = array.lowerBounds().getFirst();
    int low = Math.min(first, subscript);
    long high = Math.max((long) first + array.size() - 1, subscript);
    requireSize(high - low + 1);
    ElementList values = ElementList.of(array.values());
    if (low < first) {
      values = ElementList.of(Collections.nCopies(first - low, null)).plus(values);
    }
    int missing = (int) (high - low + 1 - values.size());
    values = missing > 0 ? values.plus(Collections.nCopies(missing, null)) : values;
    values = values.with(subscript - low, value);
    return new ArrayValue(array.element(), values, List.of(values.size()), List.of(low))
        .requireBounds();
  }

  private static ArrayValue inTable(
      ArrayValue array, List<Integer> subscripts, @Nullable Object value) {
    int place = 0;
    for (int i = 0; i < subscripts.size(); i++) {
      int index = subscripts.get(i) - array.lowerBounds().get(i);
      if (index < 0 || index >= array.dimensions().get(i)) {
        throw new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "array subscript out of range");
      }
      place = place * array.dimensions().get(i) + index;
    }
    List<@Nullable Object> values = ElementList.of(array.values()).with(place, value);
    return new ArrayValue(array.element(), values, array.dimensions(), array.lowerBounds());
  }

  /// @param a the element, the dimensions, perhaps their lower bounds
  static ArrayValue fill(@Nullable Object[] a, SqlType element) {
    List<Integer> dimensions = perDimension(a[1]);
    List<Integer> bounds =
        a.length > 2 ? perDimension(a[2]) : Collections.nCopies(dimensions.size(), 1);
    if (bounds.size() != dimensions.size()) {
      throw wrongSubscripts();
    }
    long count = dimensions.isEmpty() ? 0 : 1;
    for (int length : dimensions) {
      count *= length;
      requireSize(count);
    }
    return count == 0
        ? ArrayValue.of(element, List.of())
        : new ArrayValue(element, Collections.nCopies((int) count, a[0]), dimensions, bounds)
            .requireBounds();
  }

  private static List<Integer> perDimension(@Nullable Object argument) {
    if (!(argument instanceof ArrayValue numbers) || numbers.values().contains(null)) {
      throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, "dimension values cannot be null");
    }
    if (numbers.dimensions().size() > 1) {
      throw wrongSubscripts();
    }
    if (numbers.size() > DIMENSIONS_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "number of array dimensions exceeds the maximum allowed (" + DIMENSIONS_MAX + ")");
    }
    return numbers.values().stream()
        .map(it -> ((Long) Objects.requireNonNull(it)).intValue())
        .toList();
  }

  static SqlException wrongSubscripts() {
    return new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "wrong number of array subscripts");
  }

  static List<Integer> subscripts(@Nullable Object[] a, int first) {
    List<Integer> subscripts = new ArrayList<>();
    for (int i = first; i < a.length; i++) {
      if (a[i] == null) {
        throw new SqlException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "array subscript in assignment must not be null");
      }
      subscripts.add(Arguments.small(a, i));
    }
    return subscripts;
  }
}
