package io.massifdb.expression.aggregate;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.interval;
import static io.massifdb.expression.function.Arguments.numeric;
import static io.massifdb.expression.function.Arguments.truth;
import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.function.datetime.DateTimeFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.CheckedArithmetic;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.NumericArithmetic;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.Accumulator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The transition and final functions of PostgreSQL's aggregates, from which users build their own.
/// A state of several numbers is an array.
public final class TransitionFunctions {
  private static final int MOMENTS = 3;
  private static final int PAIR_SUMS = 6;

  private TransitionFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.strict("booland_statefunc(bool,bool) bool", (a, _) -> truth(a, 0) && truth(a, 1));
    registry.strict("boolor_statefunc(bool,bool) bool", (a, _) -> truth(a, 0) || truth(a, 1));
    registry
        .strict("any_value_transfn(anyelement,anyelement) anyelement", (a, _) -> a[0])
        .newerThan15();
    registerCounts(registry);
    registerIntegerSums(registry);
    registerIntervalSums(registry);
    registerMoments(registry);
    registerPairs(registry);
  }

  private static void registerCounts(FunctionRegistry registry) {
    for (String call :
        List.of(
            "int8inc(int8)",
            "int8inc_any(int8,any)",
            "int8inc_float8_float8(int8,float8,float8)",
            "int8dec(int8)",
            "int8dec_any(int8,any)")) {
      int step = call.contains("inc") ? 1 : -1;
      registry.strict(call + " int8", (a, _) -> plus(integer(a, 0), step));
    }
    registry.strict(
        "int4inc(int4) int4",
        (a, _) -> CheckedArithmetic.checkedInteger(integer(a, 0) + 1, SqlType.INT4));
    registry.strict(
        "numeric_inc(numeric) numeric",
        (a, _) -> NumericArithmetic.add(numeric(a, 0), Numeric.ONE));
  }

  private static Long plus(long left, long right) {
    return CheckedArithmetic.compute('+', left, right, SqlType.INT8);
  }

  /// The state of an average is the count and the sum.
  private static void registerIntegerSums(FunctionRegistry registry) {
    for (String type : List.of("int2", "int4")) {
      registry.lax(
          type + "_sum(int8," + type + ") int8",
          (a, _) -> a[0] == null ? a[1] : a[1] == null ? a[0] : plus(integer(a, 0), integer(a, 1)));
      registry.strict(
          type + "_avg_accum(int8[]," + type + ") int8[]", (a, _) -> counted(a, 1, integer(a, 1)));
      registry.strict(
          type + "_avg_accum_inv(int8[]," + type + ") int8[]",
          (a, _) -> counted(a, -1, -integer(a, 1)));
    }
    registry.lax(
        "int8_sum(numeric,int8) numeric",
        (a, _) ->
            a[1] == null
                ? a[0]
                : NumericArithmetic.add(
                    a[0] == null ? Numeric.ZERO : numeric(a, 0), Numeric.of(integer(a, 1))));
    registry.strict(
        "int4_avg_combine(int8[],int8[]) int8[]",
        (a, _) -> {
          List<Long> other = state(a, 1, 2, Long.class);
          return counted(a, other.getFirst(), other.getLast());
        });
    registry.strict(
        "int8_avg(int8[]) numeric",
        (a, _) -> {
          List<Long> state = state(a, 0, 2, Long.class);
          return state.getFirst() == 0
              ? null
              : NumericArithmetic.divide(Numeric.of(state.getLast()), Numeric.of(state.getFirst()));
        });
    registry.strict(
        "int2int4_sum(int8[]) int8",
        (a, _) -> {
          List<Long> state = state(a, 0, 2, Long.class);
          return state.getFirst() == 0 ? null : state.getLast();
        });
  }

  private static ArrayValue counted(@Nullable Object[] a, long count, long sum) {
    List<Long> state = state(a, 0, 2, Long.class);
    return ArrayValue.of(
        SqlType.INT8, List.of(plus(state.getFirst(), count), plus(state.getLast(), sum)));
  }

  /// The state is the sum, and the count as so many microseconds.
  private static void registerIntervalSums(FunctionRegistry registry) {
    registry.strict(
        "interval_accum(interval[],interval) interval[]", (a, _) -> timed(a, interval(a, 1), 1));
    registry.strict(
        "interval_accum_inv(interval[],interval) interval[]",
        (a, _) -> timed(a, DateTimes.negate(interval(a, 1)), -1));
    registry.strict(
        "interval_combine(interval[],interval[]) interval[]",
        (a, _) -> {
          List<Interval> other = state(a, 1, 2, Interval.class);
          return timed(a, other.getFirst(), other.getLast().micros());
        });
    registry.strict(
        "interval_avg(interval[]) interval",
        (a, _) -> {
          List<Interval> state = state(a, 0, 2, Interval.class);
          long count = state.getLast().micros();
          return count == 0 ? null : DateTimeFunctions.divide(state.getFirst(), (double) count);
        });
  }

  private static ArrayValue timed(@Nullable Object[] a, Interval sum, long count) {
    List<Interval> state = state(a, 0, 2, Interval.class);
    return ArrayValue.of(
        SqlType.INTERVAL,
        List.of(
            DateTimes.add(state.getFirst(), sum),
            DateTimes.add(state.getLast(), new Interval(0, 0, count))));
  }

  private static void registerMoments(FunctionRegistry registry) {
    Supplier<Accumulator> moments =
        () -> new VarianceAccumulator(VarianceAccumulator.Kind.VAR_POP, true);
    for (String type : List.of("float4", "float8")) {
      registry.strict(
          type + "_accum(float8[]," + type + ") float8[]", (a, _) -> step(moments, a, MOMENTS));
    }
    registry.strict(
        "float8_combine(float8[],float8[]) float8[]", (a, _) -> step(moments, a, MOMENTS));
    registry.strict(
        "float8_avg(float8[]) float8",
        (a, _) -> {
          List<Double> state = state(a, 0, MOMENTS, Double.class);
          return state.getFirst() == 0 ? null : (Double) (state.get(1) / state.getFirst());
        });
    for (VarianceAccumulator.Kind kind : VarianceAccumulator.Kind.values()) {
      registry.strict(
          finalFunction(kind),
          (a, _) -> merged(new VarianceAccumulator(kind, true), a, 0, MOMENTS).result(0));
    }
  }

  private static void registerPairs(FunctionRegistry registry) {
    Supplier<Accumulator> sums = () -> new RegressionAccumulator(RegressionAccumulator.Kind.CORR);
    registry.strict(
        "float8_regr_accum(float8[],float8,float8) float8[]", (a, _) -> step(sums, a, PAIR_SUMS));
    registry.strict(
        "float8_regr_combine(float8[],float8[]) float8[]", (a, _) -> step(sums, a, PAIR_SUMS));
    for (RegressionAccumulator.Kind kind : RegressionAccumulator.Kind.values()) {
      if (kind != RegressionAccumulator.Kind.REGR_COUNT) {
        registry.strict(
            finalFunction(kind),
            (a, _) -> merged(new RegressionAccumulator(kind), a, 0, PAIR_SUMS).result(0));
      }
    }
  }

  private static String finalFunction(Enum<?> kind) {
    return "float8_" + kind.name().toLowerCase(Locale.ROOT) + "(float8[]) float8";
  }

  /// Has the accumulator of a built-in aggregate add a row or a second state to the first state.
  private static ArrayValue step(Supplier<Accumulator> aggregate, @Nullable Object[] a, int size) {
    Accumulator accumulator = merged(aggregate.get(), a, 0, size);
    if (a[1] instanceof ArrayValue) {
      var _ = merged(accumulator, a, 1, size);
    } else {
      accumulator.addRow(0, Arrays.copyOfRange(a, 1, a.length));
    }
    RecordValue state = (RecordValue) requireNonNull(accumulator.state(0));
    return ArrayValue.of(
        SqlType.FLOAT8,
        state.values().subList(0, size).stream()
            .map(it -> ((Number) requireNonNull(it)).doubleValue())
            .toList());
  }

  /// The accumulators keep the numbers in PostgreSQL's order, and that of the variance keeps its
  /// exact sums behind them.
  private static Accumulator merged(
      Accumulator accumulator, @Nullable Object[] a, int index, int size) {
    List<Double> numbers = state(a, index, size, Double.class);
    List<@Nullable Object> values = new ArrayList<>(numbers);
    values.set(0, numbers.getFirst().longValue());
    if (size == MOMENTS) {
      values.addAll(List.of(Numeric.ZERO, Numeric.ZERO));
    }
    accumulator.ensureGroups(1);
    accumulator.merge(
        0,
        new RecordValue(
            size == MOMENTS ? VarianceAccumulator.STATE : RegressionAccumulator.STATE, values));
    return accumulator;
  }

  private static <T> List<T> state(@Nullable Object[] a, int index, int size, Class<T> element) {
    ArrayValue array = array(a, index);
    if (array.values().size() != size || !array.values().stream().allMatch(element::isInstance)) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "expected " + size + "-element " + array.element().kind().catalogName() + " array");
    }
    return array.values().stream().map(it -> element.cast(requireNonNull(it))).toList();
  }
}
