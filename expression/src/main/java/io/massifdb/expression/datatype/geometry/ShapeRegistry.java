package io.massifdb.expression.datatype.geometry;

import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Registers functions that take and give [Shape]s in place of their datums.
record ShapeRegistry(FunctionRegistry registry) {
  /// @param types each of them is the argument of one function
  void unary(String name, String types, String result, Function<Shape, @Nullable Object> function) {
    for (String type : types.split(" ", -1)) {
      registry.strict(
          name + "(" + type + ") " + result,
          (a, site) -> datum(function.apply(shape(a, 0, site.arguments()))));
    }
  }

  /// @param pairs `left,right`, or one type for both, between blanks
  /// @param result null for the left type
  void binary(
      String name,
      String pairs,
      @Nullable String result,
      BiFunction<Shape, Shape, @Nullable Object> function) {
    for (String pair : pairs.split(" ", -1)) {
      String both = pair.contains(",") ? pair : pair + "," + pair;
      registry.strict(
          name
              + "("
              + both
              + ") "
              + (result != null ? result : both.substring(0, both.indexOf(','))),
          (a, site) ->
              datum(function.apply(shape(a, 0, site.arguments()), shape(a, 1, site.arguments()))));
    }
  }

  void test(String name, String pairs, BiPredicate<Shape, Shape> test) {
    binary(name, pairs, "bool", test::test);
  }

  static Shape shape(@Nullable Object[] a, int index, List<SqlType> types) {
    return Shapes.of(Arguments.value(a, index), types.get(index).kind());
  }

  private static @Nullable Object datum(@Nullable Object result) {
    return result instanceof Shape shape ? Shapes.datum(shape) : result;
  }
}
