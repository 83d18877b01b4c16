package io.massifdb.expression.function.sqljson;

import static io.massifdb.expression.function.Arguments.text;
import static io.massifdb.expression.function.Arguments.truth;
import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonPathSteps;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The functions behind the SQL/JSON syntax. The binder gives each call its result type.
public enum SqlJsonFunctions {
  /// The text, its kind (`value`, `scalar`, `array` or `object`), and WITH UNIQUE KEYS.
  IS_JSON("is_json", "(text,text,bool) bool"),
  /// `JSON(text WITH UNIQUE KEYS)`.
  UNIQUE("json_unique", "(text) json"),
  /// The text of bytes in UTF-8.
  DECODE("json_decode", "(bytea) text"),
  ENCODE("json_encode", "(text) bytea"),
  SCALAR("json_scalar", "(any) json"),
  OBJECT("json_object", "(bool,bool,variadic any) json"),
  ARRAY("json_array", "(bool,variadic any) json"),
  /// The document, the path, a [JsonQuery], and the names and values of PASSING.
  QUERY("json_query", "(jsonb,jsonpath,text,variadic any) anyelement"),
  /// The document, a [JsonTableLevel], ERROR ON ERROR, and the names and values of PASSING.
  TABLE("json_table", "(jsonb,text,bool,variadic any) record");

  private final String function;
  private final String parameters;

  SqlJsonFunctions(String function, String parameters) {
    this.function = function;
    this.parameters = parameters;
  }

  /// The name in the library.
  public String variant(Dependence dependence) {
    return dependence.nameOf(function);
  }

  public static void register(FunctionRegistry registry) {
    for (SqlJsonFunctions each : values()) {
      for (Dependence dependence : Dependence.values()) {
        FunctionRegistry.Entry entry =
            each.add(registry, each.variant(dependence) + each.parameters).newerThan15();
        if (dependence != Dependence.NONE) {
          entry.with(Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY);
        }
      }
    }
  }

  private FunctionRegistry.Entry add(FunctionRegistry registry, String signature) {
    return switch (this) {
      case IS_JSON -> registry.strict(signature, (a, _) -> isJson(a));
      case UNIQUE ->
          registry.strict(
              signature,
              (a, _) -> {
                var _ = JsonText.validate(text(a, 0), true);
                return a[0];
              });
      case DECODE ->
          registry.strict(signature, (a, _) -> TextEncoding.UTF8.decode(Arguments.bytes(a, 0)));
      case ENCODE -> registry.strict(signature, (a, _) -> TextEncoding.UTF8.encode(text(a, 0)));
      case SCALAR -> registry.lax(signature, JsonConstructors::scalar);
      case OBJECT -> registry.lax(signature, JsonConstructors::object);
      case ARRAY -> registry.lax(signature, JsonConstructors::array);
      case QUERY -> registry.lax(signature, SqlJsonFunctions::query);
      case TABLE -> registry.laxRows(signature, SqlJsonFunctions::table);
    };
  }

  private static boolean isJson(@Nullable Object[] a) {
    String kind;
    try {
      kind = JsonText.validate(text(a, 0), truth(a, 2));
    } catch (SqlException e) {
      if (!e.state().code().startsWith("22")) {
        throw e;
      }
      return false;
    }
    return switch (text(a, 1)) {
      case "value" -> true;
      case "scalar" -> !kind.equals("object") && !kind.equals("array");
      default -> kind.equals(text(a, 1));
    };
  }

  private static @Nullable Object query(@Nullable Object[] a, CallSite site) {
    JsonQuery query = JsonQuery.of(text(a, 2));
    JsonPathSteps steps =
        a[0] == null || a[1] == null
            ? null
            : new PathVariables(a, 3, site)
                .steps(JsonPathParser.parse(text(a, 1)), JsonPathSteps.lazily(text(a, 0)));
    if (!query.hasDefault()) {
      return new QueryEvaluation(query, site.result(), site.context()).of(steps).value();
    }
    List<SqlType> types = fields(site);
    QueryEvaluation.Result result =
        new QueryEvaluation(query, types.getFirst(), site.context()).of(steps);
    return new RecordValue(
        types, Arrays.<@Nullable Object>asList(result.value(), result.outcome()));
  }

  private static Iterator<RecordValue> table(@Nullable Object[] a, CallSite site) {
    return a[0] == null
        ? Collections.emptyIterator()
        : new JsonTableRows(
            JsonTableLevel.of(text(a, 1)),
            JsonPathSteps.lazily(text(a, 0)),
            new PathVariables(a, 3, site),
            truth(a, 2),
            fields(site),
            site.context());
  }

  private static List<SqlType> fields(CallSite site) {
    return requireNonNull(site.result().row()).types();
  }
}
