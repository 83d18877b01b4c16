package io.massifdb.expression.datatype.intarray;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The functions and operators of `intarray`. It brings no `@>`, `<@` and `&&` of its own, because
/// those of all arrays give the same answers wherever its own would give one.
public final class IntArrayFunctions {
  private static final String PAIR = "(int4[],int4[]) ";
  private static final String WITH_ELEMENT = "(int4[],int4) ";

  private IntArrayFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerLists(registry);
    registerSets(registry);
    named(
        registry,
        "boolop @@",
        "(int4[],query_int) bool",
        (a, _) -> IntQuery.matches(bytes(a, 1), sorted(ints(a, 0))));
    named(
        registry,
        "rboolop ~~",
        "(query_int,int4[]) bool",
        (a, _) -> IntQuery.matches(bytes(a, 0), sorted(ints(a, 1))));
  }

  /// Registers a function under each of the names between blanks.
  private static void named(
      FunctionRegistry registry, String names, String signature, Function.Scalar code) {
    for (String name : names.split(" ", -1)) {
      registry.strict(name + signature, code);
    }
  }

  private static void registerLists(FunctionRegistry registry) {
    named(registry, "icount #", "(int4[]) int4", (a, _) -> (long) array(a, 0).size());
    named(registry, "idx #", WITH_ELEMENT + "int4", (a, _) -> place(ints(a, 0), small(a, 1)));
    registry.strict("intset(int4) int4[]", (a, _) -> list(small(a, 0)));
    named(registry, "sort sort_asc", "(int4[]) int4[]", (a, _) -> sort(a, "asc"));
    registry.strict("sort_desc(int4[]) int4[]", (a, _) -> sort(a, "desc"));
    registry.strict("sort(int4[],text) int4[]", (a, _) -> sort(a, text(a, 1)));
    registry.strict("uniq(int4[]) int4[]", (a, _) -> shapedAs(array(a, 0), unique(ints(a, 0))));
    for (String more : List.of("", ",int4")) {
      registry.strict(
          "subarray(int4[],int4" + more + ") int4[]",
          (a, _) -> list(part(ints(a, 0), integer(a, 1), a.length > 2 ? integer(a, 2) : 0)));
    }
    named(
        registry,
        "intarray_push_elem +",
        WITH_ELEMENT + "int4[]",
        (a, _) -> list(joined(ints(a, 0), small(a, 1))));
    named(
        registry,
        "intarray_push_array +",
        PAIR + "int4[]",
        (a, _) -> list(joined(ints(a, 0), ints(a, 1))));
    named(
        registry,
        "intarray_del_elem -",
        WITH_ELEMENT + "int4[]",
        (a, _) -> shapedAs(array(a, 0), filter(ints(a, 0), it -> it != small(a, 1))));
  }

  private static void registerSets(FunctionRegistry registry) {
    named(
        registry,
        "intset_union_elem |",
        WITH_ELEMENT + "int4[]",
        (a, _) -> list(set(joined(ints(a, 0), small(a, 1)))));
    named(
        registry,
        "_int_union |",
        PAIR + "int4[]",
        (a, _) -> list(set(joined(ints(a, 0), ints(a, 1)))));
    named(registry, "_int_inter &", PAIR + "int4[]", (a, _) -> list(among(a, 0, true)));
    named(registry, "intset_subtract -", PAIR + "int4[]", (a, _) -> list(among(a, 0, false)));
    registry.strict("_int_contains" + PAIR + "bool", (a, _) -> among(a, 1, false).length == 0);
    registry.strict("_int_contained" + PAIR + "bool", (a, _) -> among(a, 0, false).length == 0);
    registry.strict("_int_overlap" + PAIR + "bool", (a, _) -> among(a, 0, true).length > 0);
    registry.strict("_int_same" + PAIR + "bool", (a, _) -> areSame(a));
    registry.strict("_int_different" + PAIR + "bool", (a, _) -> !areSame(a));
  }

  private static int[] ints(@Nullable Object[] a, int index) {
    List<@Nullable Object> values = array(a, index).values();
    int[] ints = new int[values.size()];
    for (int i = 0; i < ints.length; i++) {
      LongLoop.turn(i);
      if (!(values.get(i) instanceof Long element)) {
        throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, "array must not contain nulls");
      }
      ints[i] = element.intValue();
    }
    return ints;
  }

  private static ArrayValue list(int... ints) {
    Headroom.requireObjects(ints.length);
    List<Long> values = new ArrayList<>(ints.length);
    for (int each : ints) {
      LongLoop.turn(values.size());
      values.add((long) each);
    }
    return ArrayValue.of(SqlType.INT4, values);
  }

  /// Keeps the lower bounds of the original. If elements were removed, the rest lie along the first
  /// dimension.
  private static ArrayValue shapedAs(ArrayValue original, int[] ints) {
    ArrayValue flat = list(ints);
    if (flat.isEmpty()) {
      return flat;
    }
    List<Integer> dimensions = new ArrayList<>(original.dimensions());
    if (ints.length != original.size()) {
      Collections.fill(dimensions, 1);
      dimensions.set(0, ints.length);
    }
    return new ArrayValue(SqlType.INT4, flat.values(), dimensions, original.lowerBounds())
        .requireBounds();
  }

  private static ArrayValue sort(@Nullable Object[] a, String direction) {
    int[] ints = sorted(ints(a, 0));
    if (ints.length < 2 || direction.equalsIgnoreCase("asc")) {
      return shapedAs(array(a, 0), ints);
    }
    if (!direction.equalsIgnoreCase("desc")) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "second parameter must be \"ASC\" or \"DESC\"");
    }
    return shapedAs(
        array(a, 0),
        IntStream.rangeClosed(1, ints.length).map(i -> ints[ints.length - i]).toArray());
  }

  private static int[] sorted(int[] ints) {
    Arrays.sort(ints);
    Work.checkpoint();
    return ints;
  }

  /// Removes the repetitions that are adjacent.
  private static int[] unique(int[] ints) {
    return IntStream.range(0, ints.length)
        .filter(i -> i == 0 || ints[i] != ints[i - 1])
        .map(i -> ints[i])
        .toArray();
  }

  private static int[] set(int[] ints) {
    return unique(sorted(ints));
  }

  private static int[] filter(int[] ints, IntPredicate test) {
    return Arrays.stream(ints).filter(test).toArray();
  }

  /// The set of the elements of one argument that the other has, or that it lacks.
  private static int[] among(@Nullable Object[] a, int index, boolean shared) {
    int[] other = sorted(ints(a, 1 - index));
    return filter(set(ints(a, index)), it -> (Arrays.binarySearch(other, it) >= 0) == shared);
  }

  private static boolean areSame(@Nullable Object[] a) {
    return Arrays.equals(sorted(ints(a, 0)), sorted(ints(a, 1)));
  }

  private static int[] joined(int[] first, int... second) {
    int[] all = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, all, first.length, second.length);
    return all;
  }

  private static long place(int[] ints, int wanted) {
    return IntStream.range(0, ints.length).filter(i -> ints[i] == wanted).findFirst().orElse(-1)
        + 1L;
  }

  /// A negative start counts from the end. A length of 0 takes the rest, and a negative one leaves
  /// that many off the end.
  private static int[] part(int[] ints, long start, long length) {
    long from = start < 0 ? ints.length + start : Math.max(start - 1, 0);
    long to = length > 0 ? from + length : ints.length + length;
    int first = Math.clamp(from, 0, ints.length);
    return Arrays.copyOfRange(ints, first, Math.clamp(to, first, ints.length));
  }
}
