package io.massifdb.expression.datatype.range;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.aggregate.AggregateFunctions;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// The operators, functions and aggregates of ranges and multiranges. Both are sets of ranges here.
public final class RangeFunctions {
  private static final List<String> BOTH = List.of("anyrange", "anymultirange");

  private RangeFunctions() {}

  public static void register(FunctionRegistry registry) {
    RangeConstructors.register(registry);
    for (String left : BOTH) {
      bounds(registry, left);
      setOperators(registry, left);
      for (String right : BOTH) {
        tests(registry, "(" + left + "," + right + ") bool");
      }
      registry.strict("@>(" + left + ",anyelement) bool", (a, site) -> has(a, 0, site));
      registry.strict("<@(anyelement," + left + ") bool", (a, site) -> has(a, 1, site));
      registry.mergeable(
          "range_agg(" + left + ") anymultirange", (_, result) -> new RangeAccumulator(result));
    }
    registry.strict("multirange(anyrange) anymultirange", (a, _) -> a[0]);
    registry.strict(
        "range_merge(anymultirange) anyrange",
        (a, site) -> type(site.result()).datum(hull(a, site)));
    registry.strict(
        "range_merge(anyrange,anyrange) anyrange",
        (a, site) ->
            type(site.result())
                .datum(RangeSets.hull(RangeSets.union(set(a, 0, site), set(a, 1, site)))));
    registry.rows(
        "unnest(anymultirange) anyrange",
        (a, site) ->
            set(a, 0, site).stream().map(range -> type(site.result()).datum(range)).iterator());
  }

  private static RangeType type(SqlType type) {
    return RangeType.required(type);
  }

  private static List<Range> set(@Nullable Object[] a, int index, CallSite site) {
    return type(site.arguments().get(index)).ranges(Arguments.value(a, index));
  }

  private static Range hull(@Nullable Object[] a, CallSite site) {
    return RangeSets.hull(set(a, 0, site));
  }

  /// Whether the argument of that index contains the other one.
  private static boolean has(@Nullable Object[] a, int index, CallSite site) {
    Range point = type(site.arguments().get(index)).point(Arguments.value(a, 1 - index));
    return Each.any(set(a, index, site), range -> range.contains(point));
  }

  private static void bounds(FunctionRegistry registry, String type) {
    String test = "(" + type + ") bool";
    registry.strict("lower(" + type + ") anyelement", (a, site) -> hull(a, site).lower().value());
    registry.strict("upper(" + type + ") anyelement", (a, site) -> hull(a, site).upper().value());
    registry.strict("isempty" + test, (a, site) -> hull(a, site).isEmpty());
    registry.strict("lower_inc" + test, (a, site) -> hull(a, site).lower().inclusive());
    registry.strict("upper_inc" + test, (a, site) -> hull(a, site).upper().inclusive());
    registry.strict("lower_inf" + test, (a, site) -> isMissing(hull(a, site), true));
    registry.strict("upper_inf" + test, (a, site) -> isMissing(hull(a, site), false));
  }

  private static boolean isMissing(Range range, boolean lower) {
    return !range.isEmpty() && (lower ? range.lower() : range.upper()).value() == null;
  }

  private static void tests(FunctionRegistry registry, String signature) {
    registry.strict("@>" + signature, ofSets((a, b) -> RangeSets.difference(b, a).isEmpty()));
    registry.strict("<@" + signature, ofSets((a, b) -> RangeSets.difference(a, b).isEmpty()));
    registry.strict("&&" + signature, ofSets((a, b) -> !RangeSets.intersection(a, b).isEmpty()));
    registry.strict("<<" + signature, ofHulls(Range::isBefore));
    registry.strict(">>" + signature, ofHulls((a, b) -> b.isBefore(a)));
    registry.strict("&<" + signature, ofHulls((a, b) -> a.upper().compareTo(b.upper()) <= 0));
    registry.strict("&>" + signature, ofHulls((a, b) -> a.lower().compareTo(b.lower()) >= 0));
    registry.strict("-|-" + signature, ofHulls(Range::isAdjacent));
  }

  private static Function.Scalar ofSets(BiPredicate<List<Range>, List<Range>> test) {
    return (a, site) -> test.test(set(a, 0, site), set(a, 1, site));
  }

  /// Compares the hulls. The result is false if either operand is empty.
  private static Function.Scalar ofHulls(BiPredicate<Range, Range> test) {
    return ofSets(
        (a, b) -> !a.isEmpty() && !b.isEmpty() && test.test(RangeSets.hull(a), RangeSets.hull(b)));
  }

  private static void setOperators(FunctionRegistry registry, String type) {
    String signature = "(" + type + "," + type + ") " + type;
    registry.strict("+" + signature, combined("union", RangeSets::union));
    registry.strict("-" + signature, combined("difference", RangeSets::difference));
    registry.strict("*" + signature, combined("intersection", RangeSets::intersection));
    registry.mergeable(
        "range_intersect_agg(" + type + ") " + type,
        (_, result) -> {
          RangeType ranges = type(result);
          return AggregateFunctions.fold(
              result,
              (a, b) -> ranges.datum(RangeSets.intersection(ranges.ranges(a), ranges.ranges(b))));
        });
  }

  private static Function.Scalar combined(String word, BinaryOperator<List<Range>> operation) {
    return (a, site) -> {
      RangeType type = type(site.result());
      List<Range> set = operation.apply(set(a, 0, site), set(a, 1, site));
      if (set.size() > 1 && !type.isMultirange()) {
        throw new SqlException(
            SqlState.DATA_EXCEPTION, "result of range " + word + " would not be contiguous");
      }
      return type.datum(set);
    };
  }
}
