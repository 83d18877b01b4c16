package io.massifdb.expression.aggregate;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.vector.Accumulator;
import java.util.List;
import java.util.Locale;
import java.util.function.BinaryOperator;

/// Registers the aggregates with their signatures and accumulators.
public final class AggregateFunctions {
  private static final List<String> ORDERED =
      Texts.words(
          """
          int2 int4 int8 numeric float4 float8 text bpchar date time timetz pg_lsn timestamp
          timestamptz interval oid anyarray anyenum bytea uuid inet
          """);

  private AggregateFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.mergeable("count() int8", (_, _) -> new CountAccumulator(false));
    registry.mergeable("count(any) int8", (_, _) -> new CountAccumulator(true));
    registerSums(registry);
    ORDERED.forEach(type -> registerExtremes(registry, type));
    registerExtremes(registry, "tid");
    registerExtremes(registry, "xid8");
    // A range cannot send a row whose type says nothing about its fields, so these do not merge.
    registry
        .aggregate("min(record) record", (types, _) -> extreme(-1, types.getFirst()))
        .newerThan15();
    registry
        .aggregate("max(record) record", (types, _) -> extreme(1, types.getFirst()))
        .newerThan15();
    for (String name : List.of("bool_and", "every")) {
      registry.mergeable(
          name + "(bool) bool",
          (_, _) -> new FoldAccumulator(SqlType.BOOLEAN, (a, b) -> (Boolean) a && (Boolean) b));
    }
    registry.mergeable(
        "bool_or(bool) bool",
        (_, _) -> new FoldAccumulator(SqlType.BOOLEAN, (a, b) -> (Boolean) a || (Boolean) b));
    for (String type : List.of("int2", "int4", "int8")) {
      String signature = "(" + type + ") " + type;
      registry.mergeable(
          "bit_and" + signature,
          (_, result) -> new FoldAccumulator(result, (a, b) -> (Long) a & (Long) b));
      registry.mergeable(
          "bit_or" + signature,
          (_, result) -> new FoldAccumulator(result, (a, b) -> (Long) a | (Long) b));
      registry.mergeable(
          "bit_xor" + signature,
          (_, result) -> new FoldAccumulator(result, (a, b) -> (Long) a ^ (Long) b));
    }
    registry.mergeable(
        "any_value(anyelement) anyelement",
        (_, result) -> new FoldAccumulator(result, (a, _) -> a));
    registerCollectors(registry);
    registerSpread(registry);
    registerPairs(registry);
    registerOrderedSets(registry);
  }

  /// Registers `min` and `max` of a type that has an order. Of equal values the first is kept.
  public static void registerExtremes(FunctionRegistry registry, String type) {
    for (int sign : new int[] {-1, 1}) {
      registry.mergeable(
          (sign < 0 ? "min(" : "max(") + type + ") " + type, (_, result) -> extreme(sign, result));
    }
  }

  private static Accumulator extreme(int sign, SqlType type) {
    return fold(type, (a, b) -> Integer.signum(Comparisons.compare(b, a, type)) == sign ? b : a);
  }

  /// An aggregate that combines the values that are not NULL by an associative step.
  public static Accumulator fold(SqlType type, BinaryOperator<Object> step) {
    return new FoldAccumulator(type, step);
  }

  private static void registerPairs(FunctionRegistry registry) {
    for (RegressionAccumulator.Kind kind : RegressionAccumulator.Kind.values()) {
      String result = kind == RegressionAccumulator.Kind.REGR_COUNT ? "int8" : "float8";
      registry.aggregate(
          kind.name().toLowerCase(Locale.ROOT) + "(float8,float8) " + result,
          (_, _) -> new RegressionAccumulator(kind));
    }
  }

  /// The WITHIN GROUP expression is the last argument of these aggregates.
  private static void registerOrderedSets(FunctionRegistry registry) {
    for (String type : List.of("float8", "interval")) {
      registry.aggregate(
          "percentile_cont(float8," + type + ") " + type,
          (types, _) -> new OrderedSetAccumulator(OrderedSetAccumulator.Kind.CONTINUOUS, types));
      registry.aggregate(
          "percentile_cont(float8[]," + type + ") " + type + "[]",
          (types, _) -> new OrderedSetAccumulator(OrderedSetAccumulator.Kind.CONTINUOUS, types));
    }
    registry.aggregate(
        "percentile_disc(float8,anyelement) anyelement",
        (types, _) -> new OrderedSetAccumulator(OrderedSetAccumulator.Kind.DISCRETE, types));
    registry.aggregate(
        "percentile_disc(float8[],anyelement) anyarray",
        (types, _) -> new OrderedSetAccumulator(OrderedSetAccumulator.Kind.DISCRETE, types));
    registry.aggregate(
        "mode(anyelement) anyelement",
        (types, _) -> new OrderedSetAccumulator(OrderedSetAccumulator.Kind.MODE, types));
  }

  /// Sums of floats and intervals are not mergeable: a float sum depends on the order of its terms,
  /// and a partial sum of intervals may overflow.
  private static void registerSums(FunctionRegistry registry) {
    registry.mergeable("sum(int2) int8", (_, _) -> new LongSumAccumulator());
    registry.mergeable("sum(int4) int8", (_, _) -> new LongSumAccumulator());
    registry.mergeable("sum(int8) numeric", (_, _) -> new NumericSumAccumulator(false));
    registry.mergeable("sum(numeric) numeric", (_, _) -> new NumericSumAccumulator(false));
    registry.aggregate(
        "sum(float4) float4", (_, _) -> new FloatSumAccumulator(SqlType.FLOAT4, false));
    registry.aggregate(
        "sum(float8) float8", (_, _) -> new FloatSumAccumulator(SqlType.FLOAT8, false));
    registry.aggregate(
        "sum(interval) interval",
        (_, _) ->
            new FoldAccumulator(
                SqlType.INTERVAL, (a, b) -> DateTimes.add((Interval) a, (Interval) b)));
    for (String type : List.of("int2", "int4", "int8", "numeric")) {
      registry.mergeable("avg(" + type + ") numeric", (_, _) -> new NumericSumAccumulator(true));
    }
    registry.aggregate(
        "avg(float4) float8", (_, _) -> new FloatSumAccumulator(SqlType.FLOAT8, true));
    registry.aggregate(
        "avg(float8) float8", (_, _) -> new FloatSumAccumulator(SqlType.FLOAT8, true));
    registry.aggregate("avg(interval) interval", (_, _) -> new IntervalAverageAccumulator());
  }

  private static void registerCollectors(FunctionRegistry registry) {
    registry.aggregate("string_agg(text,text) text", (_, _) -> new StringAccumulator(false));
    registry.aggregate("string_agg(bytea,bytea) bytea", (_, _) -> new StringAccumulator(true));
    registry.aggregate(
        "array_agg(anynonarray) anyarray",
        (types, result) ->
            new CollectAccumulator(
                result.elementType(),
                types,
                CollectAccumulator.Shape.ARRAY,
                EvaluationContext.NONE));
    registry.aggregate(
        "json_object_agg(any,any) json",
        (types, _, context) -> new JsonObjectAccumulator(types, false, context));
    registry.aggregate(
        "jsonb_object_agg(any,any) jsonb",
        (types, _, context) -> new JsonObjectAccumulator(types, true, context));
    registry.aggregate(
        "array_agg(anyarray) anyarray", (types, result) -> new ArraysAccumulator(types, result));
    for (String name : List.of("json_agg", "jsonb_agg")) {
      String type = name.substring(0, name.indexOf('_'));
      registry.aggregate(
          name + "(anyelement) " + type,
          (types, _, context) ->
              new CollectAccumulator(
                  types.getFirst(),
                  types,
                  CollectAccumulator.Shape.valueOf(type.toUpperCase(Locale.ROOT)),
                  context));
    }
  }

  private static void registerSpread(FunctionRegistry registry) {
    for (VarianceAccumulator.Kind kind : VarianceAccumulator.Kind.values()) {
      for (String name : kind.names()) {
        for (String type : List.of("int2", "int4", "int8", "numeric")) {
          registry.mergeable(
              name + "(" + type + ") numeric", (_, _) -> new VarianceAccumulator(kind, false));
        }
        for (String type : List.of("float4", "float8")) {
          registry.aggregate(
              name + "(" + type + ") float8", (_, _) -> new VarianceAccumulator(kind, true));
        }
      }
    }
  }
}
