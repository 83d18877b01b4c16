package io.massifdb.expression.function.array;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.function.string.StringFunctions;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.ElementList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Functions and operators on arrays.
public final class ArrayFunctions {
  private ArrayFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerMeasures(registry);
    registerAccess(registry);
    registerSearch(registry);
    registerBuilding(registry);
    registerText(registry);
    registry.strict("@>(anyarray,anyarray) bool", (a, _) -> contains(array(a, 0), array(a, 1)));
    registry.strict("<@(anyarray,anyarray) bool", (a, _) -> contains(array(a, 1), array(a, 0)));
    registry.strict(
        "&&(anyarray,anyarray) bool",
        (a, _) ->
            array(a, 0).values().stream()
                .anyMatch(value -> value != null && holds(array(a, 1), value)));
  }

  private static @Nullable Integer dimension(ArrayValue array, int number) {
    return number < 1 || number > array.dimensions().size()
        ? null
        : array.dimensions().get(number - 1);
  }

  private static void registerMeasures(FunctionRegistry registry) {
    registry.strict("cardinality(anyarray) int4", (a, _) -> (long) array(a, 0).size());
    registry.strict(
        "array_length(anyarray,int4) int4",
        (a, site) -> {
          Integer length = dimension(measured(a, site), small(a, 1));
          return length == null ? null : (Object) length.longValue();
        });
    registry.strict(
        "array_ndims(anyarray) int4",
        (a, site) -> {
          long count = measured(a, site).dimensions().size();
          return count == 0 ? null : (Object) count;
        });
    registry.strict(
        "array_lower(anyarray,int4) int4",
        (a, site) -> {
          ArrayValue value = measured(a, site);
          return dimension(value, small(a, 1)) == null
              ? null
              : (Object) value.lowerBounds().get(small(a, 1) - 1).longValue();
        });
    registry.strict(
        "array_upper(anyarray,int4) int4",
        (a, site) -> {
          ArrayValue value = measured(a, site);
          Integer length = dimension(value, small(a, 1));
          return length == null
              ? null
              : (Object) (value.lowerBounds().get(small(a, 1) - 1) + length - 1L);
        });
    registry.strict(
        "array_dims(anyarray) text",
        (a, site) -> {
          ArrayValue value = measured(a, site);
          StringBuilder out = new StringBuilder();
          for (int i = 0; i < value.dimensions().size(); i++) {
            int low = value.lowerBounds().get(i);
            out.append('[')
                .append(low)
                .append(':')
                .append(low + value.dimensions().get(i) - 1)
                .append(']');
          }
          return out.isEmpty() ? null : out.toString();
        });
  }

  /// The first argument. Unlike an empty array, an empty vector has a dimension, from 0 to -1.
  private static ArrayValue measured(@Nullable Object[] a, CallSite site) {
    ArrayValue value = array(a, 0);
    return value.isEmpty() && site.arguments().getFirst().isVector()
        ? new ArrayValue(value.element(), List.of(), List.of(0), List.of(0))
        : value;
  }

  /// `array_get(a, i, ...)` is `a[i]...`; see also [ArrayElements] and [ArraySlice].
  private static void registerAccess(FunctionRegistry registry) {
    registry.strict("array_get(anyarray,variadic int4) anyelement", (a, _) -> element(a));
    registry.lax(
        "array_set(anyarray,anyelement,variadic int4) anyarray",
        (a, site) -> ArrayElements.set(a, site.result().elementType()));
    registry.strict("array_slice(anyarray,variadic int4) anyarray", (a, _) -> ArraySlice.get(a));
    registry.lax(
        "array_set_slice(anyarray,anyarray,variadic int4) anyarray", (a, _) -> ArraySlice.set(a));
    registry.strict(
        "trim_array(anyarray,int4) anyarray",
        (a, _) -> {
          int count = small(a, 1);
          ArrayValue value = array(a, 0);
          int length = value.isEmpty() ? 0 : value.dimensions().getFirst();
          if (count < 0 || count > length) {
            throw new SqlException(
                SqlState.ARRAY_SUBSCRIPT_ERROR,
                "number of elements to trim must be between 0 and " + length);
          }
          if (count == length) {
            return ArrayValue.of(value.element(), List.of());
          }
          List<Integer> dimensions = new ArrayList<>(value.dimensions());
          dimensions.set(0, length - count);
          return new ArrayValue(
              value.element(),
              value.values().subList(0, value.size() / length * (length - count)),
              dimensions,
              Collections.nCopies(dimensions.size(), 1));
        });
  }

  private static @Nullable Object element(@Nullable Object[] a) {
    ArrayValue value = array(a, 0);
    if (a.length - 1 != value.dimensions().size()) {
      return null;
    }
    int index = 0;
    for (int i = 0; i < value.dimensions().size(); i++) {
      int place = small(a, i + 1) - value.lowerBounds().get(i);
      if (place < 0 || place >= value.dimensions().get(i)) {
        return null;
      }
      index = index * value.dimensions().get(i) + place;
    }
    return value.values().get(index);
  }

  private static boolean same(@Nullable Object left, @Nullable Object right, SqlType type) {
    if (left == null || right == null) {
      return left == null && right == null;
    }
    return Comparisons.equal(left, right, type);
  }

  private static boolean holds(ArrayValue array, Object wanted) {
    return array.values().stream()
        .anyMatch(value -> value != null && Comparisons.equal(value, wanted, array.element()));
  }

  private static boolean contains(ArrayValue whole, ArrayValue part) {
    return part.values().stream().allMatch(value -> value != null && holds(whole, value));
  }

  private static void registerSearch(FunctionRegistry registry) {
    registry.lax("array_position(anycompatiblearray,anycompatible) int4", (a, _) -> position(a));
    registry.lax(
        "array_position(anycompatiblearray,anycompatible,int4) int4", (a, _) -> position(a));
    registry.lax(
        "array_positions(anycompatiblearray,anycompatible) int4[]",
        (a, _) -> {
          if (a[0] == null) {
            return null;
          }
          ArrayValue value = array(a, 0);
          requireFlat(value, "searching for elements in");
          List<@Nullable Object> places = new ArrayList<>();
          for (int i = 0; i < value.size(); i++) {
            if (same(value.values().get(i), a[1], value.element())) {
              places.add((long) i + value.lowerBounds().getFirst());
            }
          }
          return ArrayValue.of(SqlType.INT4, places);
        });
    registry.lax(
        "array_remove(anycompatiblearray,anycompatible) anycompatiblearray",
        (a, _) -> {
          if (a[0] == null) {
            return null;
          }
          ArrayValue value = array(a, 0);
          requireFlat(value, "removing elements from");
          List<@Nullable Object> kept = new ArrayList<>();
          for (Object one : value.values()) {
            if (!same(one, a[1], value.element())) {
              kept.add(one);
            }
          }
          return kept.isEmpty()
              ? ArrayValue.of(value.element(), kept)
              : new ArrayValue(value.element(), kept, List.of(kept.size()), value.lowerBounds());
        });
    registry.lax(
        "array_replace(anycompatiblearray,anycompatible,anycompatible) anycompatiblearray",
        (a, _) -> {
          if (a[0] == null) {
            return null;
          }
          ArrayValue value = array(a, 0);
          List<@Nullable Object> replaced = new ArrayList<>();
          for (Object one : value.values()) {
            replaced.add(same(one, a[1], value.element()) ? a[2] : one);
          }
          return new ArrayValue(value.element(), replaced, value.dimensions(), value.lowerBounds());
        });
  }

  private static void requireFlat(ArrayValue array, String doing) {
    if (array.dimensions().size() > 1) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, doing + " multidimensional arrays is not supported");
    }
  }

  private static @Nullable Object position(@Nullable Object[] a) {
    if (a[0] == null) {
      return null;
    }
    ArrayValue value = array(a, 0);
    requireFlat(value, "searching for elements in");
    int low = value.isEmpty() ? 1 : value.lowerBounds().getFirst();
    if (a.length > 2 && a[2] == null) {
      throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, "initial position must not be null");
    }
    int start = a.length > 2 ? Math.clamp((long) small(a, 2) - low, 0, value.size()) : 0;
    for (int i = start; i < value.size(); i++) {
      if (same(value.values().get(i), a[1], value.element())) {
        return (long) i + low;
      }
    }
    return null;
  }

  private static void registerBuilding(FunctionRegistry registry) {
    for (String name : List.of("array_append", "||")) {
      registry.lax(
          name + "(anycompatiblearray,anycompatible) anycompatiblearray",
          (a, site) ->
              join(
                  flat(a[0]),
                  ArrayValue.of(site.result().elementType(), Collections.singletonList(a[1])),
                  site));
    }
    for (String name : List.of("array_prepend", "||")) {
      registry.lax(
          name + "(anycompatible,anycompatiblearray) anycompatiblearray",
          (a, site) ->
              join(
                  new ArrayValue(
                      site.result().elementType(),
                      Collections.singletonList(a[0]),
                      List.of(1),
                      a[1] instanceof ArrayValue rest && !rest.isEmpty()
                          ? rest.lowerBounds()
                          : List.of(1)),
                  flat(a[1]),
                  site));
    }
    for (String name : List.of("array_cat", "||")) {
      registry.lax(
          name + "(anycompatiblearray,anycompatiblearray) anycompatiblearray",
          (a, site) -> join(a[0], a[1], site));
    }
    registry.lax(
        "array_fill(anyelement,int4[],int4[]=) anyarray",
        (a, site) -> ArrayElements.fill(a, site.result().elementType()));
  }

  /// Checks that the array is empty or one-dimensional, so that an element can be added.
  private static @Nullable Object flat(@Nullable Object array) {
    if (array instanceof ArrayValue value && value.dimensions().size() > 1) {
      throw new SqlException(
          SqlState.DATA_EXCEPTION, "argument must be empty or one-dimensional array");
    }
    return array;
  }

  private static @Nullable Object join(
      @Nullable Object left, @Nullable Object right, CallSite site) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    ArrayValue a = (ArrayValue) left;
    ArrayValue b = (ArrayValue) right;
    if (a.isEmpty() || b.isEmpty()) {
      return a.isEmpty() ? b : a;
    }
    List<@Nullable Object> values = ElementList.of(a.values()).plus(b.values());
    int depth = Math.max(a.dimensions().size(), b.dimensions().size());
    List<Integer> dimensions =
        new ArrayList<>(a.dimensions().size() == depth ? a.dimensions() : b.dimensions());
    boolean sameDepth = a.dimensions().size() == b.dimensions().size();
    dimensions.set(
        0,
        sameDepth
            ? a.dimensions().getFirst() + b.dimensions().getFirst()
            : dimensions.getFirst() + 1);
    boolean near = Math.abs(a.dimensions().size() - b.dimensions().size()) <= 1;
    int product = dimensions.stream().reduce(1, (x, y) -> x * y);
    if (!near || product != values.size()) {
      throw new SqlException(
          SqlState.ARRAY_SUBSCRIPT_ERROR, "cannot concatenate incompatible arrays");
    }
    List<Integer> bounds = a.dimensions().size() == depth ? a.lowerBounds() : b.lowerBounds();
    return new ArrayValue(site.result().elementType(), values, dimensions, bounds).requireBounds();
  }

  private static void registerText(FunctionRegistry registry) {
    for (String signature : List.of("(anyarray,text) text", "(anyarray,text,text) text")) {
      registry
          .lax(
              "array_to_string" + signature,
              (a, site) -> {
                if (a[0] == null || a[1] == null) {
                  return null;
                }
                List<String> parts = new ArrayList<>();
                for (Object value : array(a, 0).values()) {
                  if (value != null) {
                    parts.add(TextFormat.format(value, array(a, 0).element(), site.context()));
                  } else if (a.length > 2 && a[2] != null) {
                    parts.add(text(a, 2));
                  }
                }
                return LongTexts.join(text(a, 1), parts);
              })
          .with(Flag.STABLE);
    }
    for (String signature : List.of("(text,text) text[]", "(text,text,text) text[]")) {
      registry.lax("string_to_array" + signature, (a, site) -> toArray(a, site));
    }
    registry.laxRows(
        "string_to_table(text,text,text=) text",
        (a, site) ->
            toArray(a, site) instanceof ArrayValue parts
                ? parts.values().iterator()
                : Collections.emptyIterator());
  }

  private static @Nullable Object toArray(@Nullable Object[] a, Function.CallSite site) {
    if (a[0] == null) {
      return null;
    }
    List<@Nullable Object> parts = new ArrayList<>();
    String source = text(a, 0);
    if (a[1] == null) {
      Headroom.requireObjects(source.length());
      for (int point : LongTexts.codePoints(source)) {
        LongLoop.turn(parts.size());
        parts.add(Character.toString(point));
      }
    } else if (text(a, 1).isEmpty()) {
      parts.add(source);
    } else if (!source.isEmpty()) {
      parts.addAll(StringFunctions.split(source, text(a, 1), site));
    }
    if (a.length > 2 && a[2] != null) {
      SqlType type = site.arguments().getFirst();
      parts.replaceAll(
          part -> part != null && Comparisons.equal(text(a, 2), part, type) ? null : part);
    }
    return ArrayValue.of(SqlType.TEXT, source.isEmpty() ? List.of() : parts);
  }
}
