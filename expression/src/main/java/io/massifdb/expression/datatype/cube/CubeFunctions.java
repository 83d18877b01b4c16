package io.massifdb.expression.datatype.cube;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.real;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.value;
import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.ArrayValue;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.DoubleBinaryOperator;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The functions and operators of `cube`.
public final class CubeFunctions {
  private static final String TOO_LONG = "array is too long";
  private static final String TOO_WIDE = "can't extend cube";

  private CubeFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerConstructors(registry);
    registerCoordinates(registry);
    registerComparisons(registry);
    pair(registry, "cube_contains @>", "bool", Cube::contains);
    pair(registry, "cube_contained <@", "bool", (inner, outer) -> outer.contains(inner));
    pair(registry, "cube_overlap &&", "bool", Cube::overlaps);
    pair(registry, "cube_distance <->", "float8", Cube::distance);
    pair(registry, "distance_taxicab <#>", "float8", (a, b) -> gaps(a, b, Double::sum));
    pair(registry, "distance_chebyshev <=>", "float8", (a, b) -> gaps(a, b, Math::max));
    pair(registry, "cube_union", "cube", (a, b) -> combined(a, b, Cube::least, Cube::greatest));
    pair(registry, "cube_inter", "cube", (a, b) -> combined(a, b, Cube::greatest, Cube::least));
    registry.strict("cube_dim(cube) int4", (a, _) -> (long) cube(a, 0).dimensions());
    registry.strict("cube_is_point(cube) bool", (a, _) -> cube(a, 0).isPoint());
    registry.strict("cube_size(cube) float8", (a, _) -> volume(cube(a, 0)));
    registry.strict(
        "cube_enlarge(cube,float8,int4) cube",
        (a, _) -> cube(a, 0).enlarged(real(a, 1), small(a, 2)));
    registry.strict("cube_subset(cube,int4[]) cube", (a, _) -> subset(cube(a, 0), array(a, 1)));
  }

  static Cube cube(@Nullable Object[] a, int index) {
    return new Cube(value(a, index));
  }

  /// Registers a function of two cubes under each of the names between blanks.
  private static void pair(
      FunctionRegistry registry, String names, String result, BiFunction<Cube, Cube, Object> code) {
    for (String name : names.split(" ", -1)) {
      registry.strict(name + "(cube,cube) " + result, (a, _) -> code.apply(cube(a, 0), cube(a, 1)));
    }
  }

  private static void registerConstructors(FunctionRegistry registry) {
    registry.strict("cube(float8) cube", (a, _) -> Cube.point(real(a, 0)));
    registry.strict(
        "cube(float8,float8) cube", (a, _) -> Cube.between(1, _ -> real(a, 0), _ -> real(a, 1)));
    registry.strict("cube(float8[]) cube", (a, _) -> Cube.point(numbers(array(a, 0), TOO_LONG)));
    registry.strict(
        "cube(float8[],float8[]) cube",
        (a, _) -> {
          double[] first = numbers(array(a, 0), TOO_WIDE);
          if (array(a, 1).size() != first.length) {
            throw badElement("UR and LL arrays must be of same length");
          }
          return Cube.between(first, numbers(array(a, 1), TOO_WIDE));
        });
    for (String more : List.of("", ",float8")) {
      registry.strict(
          "cube(cube,float8" + more + ") cube",
          (a, _) -> extended(cube(a, 0), real(a, 1), real(a, a.length - 1)));
    }
  }

  private static void registerCoordinates(FunctionRegistry registry) {
    registry.strict("cube_ll_coord(cube,int4) float8", (a, _) -> cube(a, 0).low(small(a, 1) - 1));
    registry.strict("cube_ur_coord(cube,int4) float8", (a, _) -> cube(a, 0).high(small(a, 1) - 1));
    for (String name : List.of("cube_coord", "->")) {
      registry.strict(name + "(cube,int4) float8", (a, _) -> coordinate(cube(a, 0), small(a, 1)));
    }
    for (String name : List.of("cube_coord_llur", "~>")) {
      registry.strict(name + "(cube,int4) float8", (a, _) -> bound(cube(a, 0), integer(a, 1)));
    }
  }

  /// The operators themselves come with those of all ordered types.
  private static void registerComparisons(FunctionRegistry registry) {
    CubeOrder order = new CubeOrder();
    registry.strict(
        "cube_cmp(cube,cube) int4",
        (a, _) -> (long) Integer.signum(order.compare(value(a, 0), value(a, 1))));
    for (String name : List.of("eq", "ne", "lt", "le", "gt", "ge")) {
      IntPredicate test =
          switch (name) {
            case "eq" -> it -> it == 0;
            case "ne" -> it -> it != 0;
            case "lt" -> it -> it < 0;
            case "le" -> it -> it <= 0;
            case "gt" -> it -> it > 0;
            default -> it -> it >= 0;
          };
      registry.strict(
          "cube_" + name + "(cube,cube) bool",
          (a, _) -> test.test(order.compare(value(a, 0), value(a, 1))));
    }
  }

  private static double[] numbers(ArrayValue array, String tooMany) {
    if (array.values().contains(null)) {
      throw badElement("cannot work with arrays containing NULLs");
    }
    Cube.requireDimensions(array.size(), SqlState.PROGRAM_LIMIT_EXCEEDED, tooMany);
    return Cube.corner(
        array.size(), i -> ((Number) requireNonNull(array.values().get(i))).doubleValue());
  }

  private static SqlException badElement(String message) {
    return new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, message);
  }

  private static byte[] extended(Cube cube, double first, double second) {
    int last = cube.dimensions();
    Cube.requireDimensions(last + 1, SqlState.PROGRAM_LIMIT_EXCEEDED, TOO_WIDE);
    double[] corner = Cube.corner(last + 1, i -> i < last ? cube.first(i) : first);
    return cube.isPoint() && Double.compare(first, second) == 0
        ? Cube.point(corner)
        : Cube.between(corner, Cube.corner(last + 1, i -> i < last ? cube.second(i) : second));
  }

  private static byte[] subset(Cube cube, ArrayValue wanted) {
    double[] axes = numbers(wanted, TOO_LONG);
    for (double axis : axes) {
      if (axis < 1 || axis > cube.dimensions()) {
        throw badElement("Index out of bounds");
      }
    }
    double[] first = Cube.corner(axes.length, i -> cube.first((int) axes[i] - 1));
    return cube.isPoint()
        ? Cube.point(first)
        : Cube.between(first, Cube.corner(axes.length, i -> cube.second((int) axes[i] - 1)));
  }

  /// Counts through the first corner and then through the second, as they were written.
  private static double coordinate(Cube cube, int number) {
    int dimensions = cube.dimensions();
    if (number < 1 || number > 2 * dimensions) {
      throw badElement("cube index " + number + " is out of bounds");
    }
    return number <= dimensions ? cube.first(number - 1) : cube.second(number - 1 - dimensions);
  }

  /// Counts the lower and the upper bound of each axis in turn. A negative number negates it.
  private static double bound(Cube cube, long number) {
    if (number == 0) {
      throw badElement("zero cube index is not defined");
    }
    long place = Math.abs(number) - 1;
    double bound = place % 2 == 0 ? cube.low((int) (place / 2)) : cube.high((int) (place / 2));
    return number < 0 ? -bound : bound;
  }

  private static double volume(Cube cube) {
    if (cube.isPoint()) {
      return 0;
    }
    double volume = 1;
    for (int i = 0; i < cube.dimensions(); i++) {
      volume *= Math.abs(cube.second(i) - cube.first(i));
    }
    return volume;
  }

  private static double gaps(Cube one, Cube other, DoubleBinaryOperator combine) {
    double result = 0;
    for (int i = 0; i < Math.max(one.dimensions(), other.dimensions()); i++) {
      result = combine.applyAsDouble(result, one.gap(other, i));
    }
    return result;
  }

  private static byte[] combined(
      Cube one, Cube other, DoubleBinaryOperator ofLows, DoubleBinaryOperator ofHighs) {
    return Cube.between(
        Math.max(one.dimensions(), other.dimensions()),
        i -> ofLows.applyAsDouble(one.low(i), other.low(i)),
        i -> ofHighs.applyAsDouble(one.high(i), other.high(i)));
  }
}
