package io.massifdb.expression.registry;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Aggregate;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Kind;
import io.massifdb.expression.call.Function.Scalar;
import io.massifdb.expression.call.Function.SetReturning;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Functions that follow from others and that SQL reaches by its syntax only; their names have a
/// question mark.
///
/// - `f?rows`, for each `f` that returns a set: the set as an array, so that several sets can stand
///   side by side (`unnest`).
/// - `f?variadic`, for each variadic `f`: takes the further arguments as one array, as `f(VARIADIC
///   array)` has it.
final class DerivedFunctions {
  static final String ROWS = "?rows";
  static final String VARIADIC = FunctionRegistry.VARIADIC;

  /// The operators of jsonb as functions, for clients to which a question mark is a parameter.
  private static final Map<String, String> OF_JSONB =
      Map.ofEntries(
          Map.entry("?", "jsonb_exists"),
          Map.entry("?|", "jsonb_exists_any"),
          Map.entry("?&", "jsonb_exists_all"),
          Map.entry("@>", "jsonb_contains"),
          Map.entry("<@", "jsonb_contained"),
          Map.entry("||", "jsonb_concat"),
          Map.entry("-", "jsonb_delete"),
          Map.entry("#-", "jsonb_delete_path"));

  private DerivedFunctions() {}

  static boolean isOne(String name) {
    return !Function.isOperator(name) && name.contains("?");
  }

  static List<Function> of(List<Function> functions) {
    List<Function> derived = new ArrayList<>();
    for (Function function : functions) {
      if (function.isOperator()
          && function.arguments().getFirst().equals(SqlType.JSONB)
          && OF_JSONB.containsKey(function.name())) {
        derived.add(
            new Function(
                OF_JSONB.get(function.name()),
                function.arguments(),
                0,
                function.result(),
                Kind.SCALAR,
                false,
                function.flags(),
                function.implementation(),
                Function.Origin.BUILT_IN,
                function.feature()));
      }
      switch (function.implementation()) {
        case SetReturning rows -> derived.add(asArray(function, rows));
        case Scalar scalar when function.variadic() -> derived.add(overArray(function, scalar));
        case Scalar _, Aggregate _ -> {}
      }
    }
    return derived;
  }

  static Function asArray(Function function, SetReturning rows) {
    SqlType result =
        function.result().kind() == TypeKind.ANYELEMENT
            ? SqlType.of(TypeKind.ANYARRAY)
            : SqlType.array(function.result());
    Scalar collect =
        (arguments, site) -> {
          SqlType element = site.result().elementType();
          List<@Nullable Object> values = new ArrayList<>();
          CallSite inner = new CallSite(site.context(), site.arguments(), element);
          rows.call(arguments, inner).forEachRemaining(values::add);
          return ArrayValue.of(element, values);
        };
    return new Function(
        function.name() + ROWS,
        function.arguments(),
        function.optional(),
        result,
        Kind.SCALAR,
        function.variadic(),
        function.flags(),
        collect,
        function.origin(),
        function.feature());
  }

  private static Function overArray(Function function, Scalar scalar) {
    List<SqlType> arguments = new ArrayList<>(function.arguments());
    SqlType last = arguments.removeLast();
    int fixed = arguments.size();
    arguments.add(
        last.kind().isPolymorphic() ? SqlType.of(TypeKind.ANYARRAY) : SqlType.array(last));
    Scalar spread =
        (values, site) -> {
          ArrayValue array = (ArrayValue) values[fixed];
          List<@Nullable Object> all = new ArrayList<>();
          Collections.addAll(all, values);
          all.removeLast();
          List<SqlType> types = new ArrayList<>(site.arguments().subList(0, fixed));
          if (array != null) {
            all.addAll(array.values());
            types.addAll(Collections.nCopies(array.values().size(), array.element()));
          }
          boolean none =
              (function.isStrict() && all.contains(null))
                  || (array == null && !function.name().equals("format"));
          return none
              ? null
              : scalar.call(all.toArray(), new CallSite(site.context(), types, site.result()));
        };
    return new Function(
        function.name() + VARIADIC,
        arguments,
        0,
        function.result(),
        Kind.SCALAR,
        false,
        function.flags(),
        spread,
        function.origin(),
        function.feature());
  }
}
