package io.massifdb.expression.function.json;

import static io.massifdb.expression.function.Arguments.text;
import static io.massifdb.expression.function.Arguments.truth;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonPathSteps;
import io.massifdb.expression.json.JsonText;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `jsonb_path_exists` and its kin, and the operators `@?` and `@@`.
public final class JsonPathFunctions {
  private JsonPathFunctions() {}

  public static void register(FunctionRegistry registry) {
    register(registry, false);
    for (FunctionRegistry.Entry zoned : register(registry, true)) {
      // A range knows the session's zone, but not the date that gives a time of day its offset.
      zoned.with(Flag.STABLE, Flag.GATEWAY_ONLY).added();
    }
    registry.strict("@?(jsonb,jsonpath) bool", (a, site) -> steps(a, site, false).exists(true));
    registry.strict("@@(jsonb,jsonpath) bool", (a, site) -> steps(a, site, false).match(true));
  }

  private static List<FunctionRegistry.Entry> register(FunctionRegistry registry, boolean zoned) {
    String arguments = (zoned ? "_tz" : "") + "(jsonb,jsonpath,jsonb=,bool=)";
    return List.of(
        registry.strict(
            "jsonb_path_exists" + arguments + " bool",
            (a, site) -> steps(a, site, zoned).exists(isSilent(a))),
        registry.strict(
            "jsonb_path_match" + arguments + " bool",
            (a, site) -> steps(a, site, zoned).match(isSilent(a))),
        registry.strict(
            "jsonb_path_query_array" + arguments + " jsonb",
            (a, site) -> JsonText.write(steps(a, site, zoned).found(isSilent(a)))),
        registry.strict(
            "jsonb_path_query_first" + arguments + " jsonb",
            (a, site) -> {
              List<Object> found = steps(a, site, zoned).found(isSilent(a));
              return found.isEmpty() ? null : JsonText.write(found.getFirst());
            }),
        registry.rows(
            "jsonb_path_query" + arguments + " jsonb",
            (a, site) ->
                steps(a, site, zoned).found(isSilent(a)).stream().map(JsonText::write).iterator()));
  }

  private static boolean isSilent(@Nullable Object[] a) {
    return a.length > 3 && truth(a, 3);
  }

  private static JsonPathSteps steps(@Nullable Object[] a, CallSite site, boolean zoned) {
    JsonPath path = JsonPathParser.parse(text(a, 1));
    Map<?, ?> variables = Map.of();
    if (a.length > 2) {
      if (!(JsonText.parse(text(a, 2)) instanceof Map<?, ?> given)) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE, "\"vars\" argument is not an object");
      }
      variables = given;
    }
    return new JsonPathSteps(path, JsonText.parse(text(a, 0)), variables, site.context())
        .usingZone(zoned);
  }
}
