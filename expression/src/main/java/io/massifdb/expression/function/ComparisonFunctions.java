package io.massifdb.expression.function;

import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `= <> < <= > >=` for every type with an order, and the functions made of them.
public final class ComparisonFunctions {
  private static final List<String> TYPES =
      Texts.words(
          """
          bool int2 int4 int8 numeric float4 float8 text bpchar name char bytea date time
          timetz timestamp timestamptz interval uuid inet macaddr pg_lsn oid oidvector jsonb
          anyarray anyenum record
          """);

  /// Pairs that PostgreSQL compares without a conversion.
  private static final List<String> MIXED =
      Texts.words(
          """
          int2,int4 int4,int2 int2,int8 int8,int2 int4,int8 int8,int4 float4,float8
          float8,float4 name,text text,name
          """);

  private ComparisonFunctions() {}

  public static void register(FunctionRegistry registry) {
    operators(
        registry,
        Stream.concat(TYPES.stream().map(ComparisonFunctions::twice), MIXED.stream()).toList());
    registry.strict("=(xid,xid) bool", (a, _) -> a[0] != null && a[0].equals(a[1]));
    registry.strict("=(xid,int4) bool", (a, _) -> a[0] != null && a[0].equals(a[1]));
    registry.strict("<>(xid,xid) bool", (a, _) -> a[0] != null && !a[0].equals(a[1]));
    registry.strict("<>(xid,int4) bool", (a, _) -> a[0] != null && !a[0].equals(a[1]));
    registry.lax(
        "greatest(variadic anycompatible) anycompatible", (a, site) -> extreme(a, site, 1));
    registry.lax("least(variadic anycompatible) anycompatible", (a, site) -> extreme(a, site, -1));
    registry.lax("nullif(anycompatible,anycompatible) anycompatible", ComparisonFunctions::nullIf);
    registry.lax("num_nulls(variadic any) int4", (a, _) -> countNulls(a));
    registry.lax("num_nonnulls(variadic any) int4", (a, _) -> a.length - countNulls(a));
    registry.strict("booleq(bool,bool) bool", (a, _) -> compare(a, SqlType.BOOLEAN) == 0);
    registry.strict("texteq(text,text) bool", (a, _) -> compare(a, SqlType.TEXT) == 0);
  }

  /// For each added type with an order; ranges share theirs, and pseudo-types have none.
  public static void registerDataTypes(FunctionRegistry registry) {
    List<String> pairs = new ArrayList<>(List.of(twice("anyrange"), twice("anymultirange")));
    for (TypeKind kind : TypeKind.values()) {
      if (kind.isAdded() && DataTypes.of(kind).isOrdered() && "RP".indexOf(kind.category()) < 0) {
        pairs.add(twice(kind.catalogName()));
      }
    }
    operators(registry, pairs);
  }

  /// The operators of `text_pattern_ops`, which ignore collations, and the equality of `aclitem`.
  public static void registerBytewise(FunctionRegistry registry) {
    List<Map.Entry<String, IntPredicate>> tests =
        List.of(
            Map.entry("~<~", order -> order < 0),
            Map.entry("~<=~", order -> order <= 0),
            Map.entry("~>=~", order -> order >= 0),
            Map.entry("~>~", order -> order > 0));
    for (Map.Entry<String, IntPredicate> test : tests) {
      registry.strict(
          test.getKey() + "(text,text) bool",
          (a, _) -> test.getValue().test(Texts.compareText(text(a, 0), text(a, 1))));
      registry.strict(
          test.getKey() + "(bpchar,bpchar) bool",
          (a, _) ->
              test.getValue()
                  .test(
                      Texts.compareText(
                          Texts.stripBlanks(text(a, 0)), Texts.stripBlanks(text(a, 1)))));
    }
    registry.strict("=(aclitem,aclitem) bool", (a, _) -> text(a, 0).equals(text(a, 1)));
  }

  private static String twice(String type) {
    return type + "," + type;
  }

  private static void operators(FunctionRegistry registry, List<String> pairs) {
    operator(registry, pairs, "=", order -> order == 0);
    operator(registry, pairs, "<>", order -> order != 0);
    operator(registry, pairs, "<", order -> order < 0);
    operator(registry, pairs, "<=", order -> order <= 0);
    operator(registry, pairs, ">", order -> order > 0);
    operator(registry, pairs, ">=", order -> order >= 0);
  }

  private static void operator(
      FunctionRegistry registry, List<String> pairs, String name, IntPredicate test) {
    for (String pair : pairs) {
      registry.strict(
          name + "(" + pair + ") bool",
          (a, site) -> test.test(compare(a, site.arguments().getFirst())));
    }
  }

  private static int compare(@Nullable Object[] a, SqlType type) {
    Object left = a[0];
    Object right = a[1];
    if (left == null || right == null) {
      throw new AssertionError("strict");
    }
    return Comparisons.compare(left, right, type);
  }

  private static @Nullable Object extreme(@Nullable Object[] a, CallSite site, int sign) {
    Object best = null;
    for (Object value : a) {
      if (value != null
          && (best == null || Comparisons.compare(value, best, site.result()) * sign > 0)) {
        best = value;
      }
    }
    return best;
  }

  private static @Nullable Object nullIf(@Nullable Object[] a, CallSite site) {
    Object left = a[0];
    Object right = a[1];
    boolean same = left != null && right != null && Comparisons.equal(left, right, site.result());
    return same ? null : left;
  }

  private static long countNulls(@Nullable Object[] a) {
    long count = 0;
    for (Object value : a) {
      count += value == null ? 1 : 0;
    }
    return count;
  }
}
