package io.massifdb.expression.function.array;

import static io.massifdb.expression.function.Arguments.array;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// `array[low:high]...` as `array_slice(array, low, high, ...)`, and the assignment to it as
/// `array_set_slice(array, value, low, high, ...)`. A bound that was left out is the least or the
/// greatest integer.
///
/// @param bounds two for each of the first dimensions
record ArraySlice(ArrayValue whole, List<Integer> bounds) {
  static ArrayValue get(@Nullable Object[] a) {
    ArrayValue whole = array(a, 0);
    ArraySlice slice = new ArraySlice(whole, ArrayElements.subscripts(a, 1));
    List<@Nullable Object> values = new ArrayList<>();
    if (slice.fitsDimensions()) {
      slice.places().forEach(place -> values.add(whole.values().get(place)));
    }
    if (values.isEmpty()) {
      return ArrayValue.of(whole.element(), values);
    }
    List<Integer> lengths =
        IntStream.range(0, whole.dimensions().size())
            .mapToObj(i -> slice.to(i) - slice.from(i))
            .toList();
    return new ArrayValue(whole.element(), values, lengths, Collections.nCopies(lengths.size(), 1));
  }

  static @Nullable Object set(@Nullable Object[] a) {
    List<Integer> bounds = ArrayElements.subscripts(a, 2);
    if (!(a[1] instanceof ArrayValue source)) {
      return a[0];
    }
    ArrayValue whole =
        a[0] instanceof ArrayValue old && !old.isEmpty()
            ? new ArraySlice(old, bounds).grown()
            : blank(source.element(), bounds);
    int[] places = new ArraySlice(whole, bounds).places().toArray();
    if (places.length == 0) {
      throw invalid("upper bound cannot be less than lower bound");
    }
    if (places.length > source.size()) {
      throw invalid("source array too small");
    }
    List<@Nullable Object> values = new ArrayList<>(whole.values());
    for (int i = 0; i < places.length; i++) {
      values.set(places[i], source.values().get(i));
    }
    return new ArrayValue(whole.element(), values, whole.dimensions(), whole.lowerBounds());
  }

  private static ArrayValue blank(SqlType element, List<Integer> bounds) {
    if (bounds.stream().anyMatch(ArraySlice::isLeftOut)) {
      throw invalid("array slice subscript must provide both boundaries");
    }
    List<Integer> lengths = new ArrayList<>();
    List<Integer> lows = new ArrayList<>();
    long count = 1;
    for (int i = 0; i < bounds.size(); i += 2) {
      lows.add(bounds.get(i));
      lengths.add(Math.clamp(1L + bounds.get(i + 1) - bounds.get(i), 0, Integer.MAX_VALUE));
      count *= lengths.getLast();
      ArrayElements.requireSize(count);
    }
    return new ArrayValue(element, Collections.nCopies((int) count, null), lengths, lows);
  }

  /// Only an array of one dimension grows.
  private ArrayValue grown() {
    if (!fitsDimensions()) {
      throw ArrayElements.wrongSubscripts();
    }
    ArrayValue grown = whole;
    for (int i = 0; i < bounds.size(); i++) {
      if (!isLeftOut(bounds.get(i))
          && (offset(i) < 0 || offset(i) >= whole.dimensions().get(i / 2))) {
        if (whole.dimensions().size() > 1) {
          throw invalid("array subscript out of range");
        }
        grown = ArrayElements.inLine(grown, bounds.get(i), null);
      }
    }
    return grown;
  }

  private boolean fitsDimensions() {
    return bounds.size() <= 2 * whole.dimensions().size();
  }

  /// Returns the indexes of the slice's elements in the whole array.
  private IntStream places() {
    IntStream places = IntStream.of(0);
    for (int i = 0; i < whole.dimensions().size(); i++) {
      int length = whole.dimensions().get(i);
      int from = from(i);
      int to = to(i);
      places = places.flatMap(outer -> IntStream.range(outer * length + from, outer * length + to));
    }
    return places;
  }

  private int from(int dimension) {
    int length = whole.dimensions().get(dimension);
    return 2 * dimension < bounds.size() ? Math.clamp(offset(2 * dimension), 0, length) : 0;
  }

  private int to(int dimension) {
    int length = whole.dimensions().get(dimension);
    return 2 * dimension + 1 < bounds.size()
        ? Math.clamp(offset(2 * dimension + 1) + 1, 0, length)
        : length;
  }

  private long offset(int bound) {
    return (long) bounds.get(bound) - whole.lowerBounds().get(bound / 2);
  }

  private static boolean isLeftOut(int bound) {
    return bound == Integer.MIN_VALUE || bound == Integer.MAX_VALUE;
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, message);
  }
}
