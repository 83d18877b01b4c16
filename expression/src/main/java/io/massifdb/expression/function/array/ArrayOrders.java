package io.massifdb.expression.function.array;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.truth;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.function.math.RandomFunctions;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The functions that reorder the items of an array. An item is what the first subscript selects:
/// an element, or a part of an array of several dimensions.
public final class ArrayOrders {
  private ArrayOrders() {}

  public static void register(FunctionRegistry registry) {
    for (String options : List.of("", ",bool", ",bool,bool")) {
      registry
          .strict(
              "array_sort(anyarray" + options + ") anyarray",
              (a, site) -> {
                boolean descending = a.length > 1 && truth(a, 1);
                return sorted(
                    array(a, 0),
                    site.arguments().getFirst().elementType(),
                    descending,
                    a.length > 2 ? truth(a, 2) : descending);
              })
          .newerThan15();
    }
    registry
        .strict(
            "array_reverse(anyarray) anyarray",
            (a, _) -> reordered(array(a, 0), places(array(a, 0)).reversed()))
        .newerThan15();
    registry
        .strict(
            "array_shuffle(anyarray) anyarray",
            (a, site) ->
                reordered(array(a, 0), drawn(array(a, 0), count(array(a, 0)), site.context())))
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY)
        .newerThan15();
    registry
        .strict(
            "array_sample(anyarray,int4) anyarray",
            (a, site) -> sample(array(a, 0), small(a, 1), site.context()))
        .with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY)
        .newerThan15();
  }

  private static int count(ArrayValue array) {
    return array.isEmpty() ? 0 : array.dimensions().getFirst();
  }

  private static List<Integer> places(ArrayValue array) {
    return new ArrayList<>(IntStream.range(0, count(array)).boxed().toList());
  }

  /// The array of the items at these places, with the same lower bounds.
  private static ArrayValue reordered(ArrayValue array, List<Integer> places) {
    if (places.isEmpty()) {
      return ArrayValue.of(array.element(), List.of());
    }
    int width = array.size() / count(array);
    List<@Nullable Object> values = new ArrayList<>(places.size() * width);
    for (int place : places) {
      for (int i = 0; i < width; i++) {
        values.add(array.values().get(place * width + i));
      }
    }
    List<Integer> dimensions = new ArrayList<>(array.dimensions());
    dimensions.set(0, places.size());
    return new ArrayValue(array.element(), values, dimensions, array.lowerBounds());
  }

  /// @param element with the collation of the call
  private static ArrayValue sorted(
      ArrayValue array, SqlType element, boolean descending, boolean nullsFirst) {
    if (count(array) < 2) {
      return array;
    }
    boolean flat = array.dimensions().size() == 1;
    if (!DataTypes.of(element.kind()).isOrdered()) {
      throw new SqlException(
          flat ? SqlState.FEATURE_NOT_SUPPORTED : SqlState.UNDEFINED_FUNCTION,
          "could not identify a comparison function for type " + element.displayName());
    }
    // Within a part of an array, NULL is above all values, as in any comparison of arrays.
    boolean nullsLead = flat ? nullsFirst : descending;
    int width = array.size() / count(array);
    List<@Nullable Object> values = array.values();
    LongLoop loop = new LongLoop();
    List<Integer> places = places(array);
    places.sort((left, right) -> {
      int order = 0;
      for (int i = 0; i < width && order == 0; i++) {
        loop.turn();
        order =
            Comparisons.compareForSort(
                values.get(left * width + i),
                values.get(right * width + i),
                element,
                descending,
                nullsLead);
      }
      return order;
    });
    return reordered(array, places);
  }

  /// Draws the first places of a Fisher-Yates shuffle. As in PostgreSQL, `setseed` has no effect.
  private static List<Integer> drawn(ArrayValue array, int wanted, EvaluationContext context) {
    List<Integer> places = places(array);
    for (int i = 0; i < wanted; i++) {
      LongLoop.turn(i);
      Collections.swap(
          places, i, i + (int) RandomFunctions.upTo(places.size() - 1L - i, context::randomLong));
    }
    return places.subList(0, wanted);
  }

  /// The first subscript of a sample begins at 1.
  private static ArrayValue sample(ArrayValue array, int wanted, EvaluationContext context) {
    if (wanted < 0 || wanted > count(array)) {
      throw SqlException.invalidParameter("sample size must be between 0 and " + count(array));
    }
    ArrayValue sample = reordered(array, drawn(array, wanted, context));
    if (sample.isEmpty()) {
      return sample;
    }
    List<Integer> bounds = new ArrayList<>(sample.lowerBounds());
    bounds.set(0, 1);
    return new ArrayValue(sample.element(), sample.values(), sample.dimensions(), bounds);
  }
}
