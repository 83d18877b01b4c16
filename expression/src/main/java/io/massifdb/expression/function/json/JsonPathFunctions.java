package io.massifdb.expression.function.json;

import static io.massifdb.expression.function.Arguments.text;
import static io.massifdb.expression.function.Arguments.truth;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonPathSteps;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.json.JsonbReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `jsonb_path_exists` and its kin, and the operators `@?` and `@@`.
public final class JsonPathFunctions {
  private JsonPathFunctions() {}

  public static void register(FunctionRegistry registry) {
    String arguments = "(jsonb,jsonpath,jsonb=,bool=)";
    registry.strict(
        "jsonb_path_exists" + arguments + " bool", (a, site) -> exists(a, site, isSilent(a)));
    registry.strict(
        "jsonb_path_match" + arguments + " bool", (a, site) -> match(a, site, isSilent(a)));
    registry.strict(
        "jsonb_path_query_array" + arguments + " jsonb",
        (a, site) -> JsonText.write(found(a, site, isSilent(a))));
    registry.strict(
        "jsonb_path_query_first" + arguments + " jsonb",
        (a, site) -> {
          List<Object> found = found(a, site, isSilent(a));
          return found.isEmpty() ? null : JsonText.write(found.getFirst());
        });
    registry.rows(
        "jsonb_path_query" + arguments + " jsonb",
        (a, site) -> found(a, site, isSilent(a)).stream().map(JsonText::write).iterator());
    registry.strict("@?(jsonb,jsonpath) bool", (a, site) -> exists(a, site, true));
    registry.strict("@@(jsonb,jsonpath) bool", (a, site) -> match(a, site, true));
  }

  private static boolean isSilent(@Nullable Object[] a) {
    return a.length > 3 && truth(a, 3);
  }

  private static JsonPathSteps steps(JsonPath path, @Nullable Object[] a, CallSite site) {
    Map<?, ?> variables = Map.of();
    if (a.length > 2) {
      if (!(JsonText.parse(text(a, 2)) instanceof Map<?, ?> given)) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE, "\"vars\" argument is not an object");
      }
      variables = given;
    }
    return new JsonPathSteps(path, JsonText.parse(text(a, 0)), variables, site.context());
  }

  private static List<Object> found(@Nullable Object[] a, CallSite site, boolean silent) {
    JsonPath path = JsonPathParser.parse(text(a, 1));
    return found(path, steps(path, a, site), silent);
  }

  /// A silenced error ends the search, and the items before it are the result.
  private static List<Object> found(JsonPath path, JsonPathSteps steps, boolean silent) {
    List<Object> found = new ArrayList<>();
    Supplier<List<Object>> search =
        () -> {
          steps.forEach(path.root(), found::add);
          return found;
        };
    return silent
        ? Objects.requireNonNullElse(JsonPathSteps.silently(search), found)
        : search.get();
  }

  private static @Nullable Boolean exists(@Nullable Object[] a, CallSite site, boolean silent) {
    JsonPath path = JsonPathParser.parse(text(a, 1));
    return exists(path, steps(path, a, site), silent);
  }

  /// `jsonb_path_exists` on stored bytes.
  public static @Nullable Boolean exists(
      JsonPath path, JsonbReader reader, int root, boolean silent, EvaluationContext context) {
    return exists(
        path, new JsonPathSteps(path, reader.parseLazily(root), Map.of(), context), silent);
  }

  private static @Nullable Boolean exists(JsonPath path, JsonPathSteps steps, boolean silent) {
    Supplier<Boolean> search = () -> steps.exists(path.root());
    return silent ? JsonPathSteps.silently(search) : search.get();
  }

  private static @Nullable Boolean match(@Nullable Object[] a, CallSite site, boolean silent) {
    return truthOf(found(a, site, silent), silent);
  }

  /// `jsonb_path_match` on stored bytes.
  public static @Nullable Boolean match(
      JsonPath path, JsonbReader reader, int root, boolean silent, EvaluationContext context) {
    JsonPathSteps steps = new JsonPathSteps(path, reader.parseLazily(root), Map.of(), context);
    return truthOf(found(path, steps, silent), silent);
  }

  private static @Nullable Boolean truthOf(List<Object> items, boolean silent) {
    if (items.size() == 1 && items.getFirst() instanceof Boolean truth) {
      return truth;
    }
    if (items.size() == 1 && items.getFirst() instanceof JsonText.Null) {
      return null;
    }
    if (silent) {
      return null;
    }
    throw new SqlException(new SqlState("22038"), "single boolean result is expected");
  }
}
