package io.massifdb.expression.function.json;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.json.JsonbReader;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Operators and functions that take json and jsonb apart.
public final class JsonAccess {

  private JsonAccess() {}

  static void register(FunctionRegistry registry) {
    for (String type : List.of("json", "jsonb")) {
      registerSteps(registry, type);
      registerAllParts(registry, type);
    }
  }

  private static void registerSteps(FunctionRegistry registry, String type) {
    boolean binary = type.equals("jsonb");
    step(registry, "->", "->>", type, "text", (a, _) -> field(text(a, 0), text(a, 1)));
    step(
        registry,
        "->",
        "->>",
        type,
        "int4",
        (a, _) -> element(binary ? asStored(text(a, 0)) : text(a, 0), small(a, 1)));
    step(registry, "#>", "#>>", type, "text[]", (a, _) -> path(text(a, 0), array(a, 1).values()));
    step(
        registry,
        type + "_extract_path",
        type + "_extract_path_text",
        type,
        "variadic text",
        (a, _) -> path(text(a, 0), Arrays.asList(a).subList(1, a.length)));
  }

  /// Registers an accessor in two forms: one returns JSON, the other text.
  private static void step(
      FunctionRegistry registry,
      String toJson,
      String toText,
      String type,
      String argument,
      Function.Scalar step) {
    String arguments = "(" + type + "," + argument + ") ";
    registry.strict(toJson + arguments + type, step);
    registry.strict(
        toText + arguments + "text", (a, site) -> JsonParts.plain((String) step.call(a, site)));
  }

  private static void registerAllParts(FunctionRegistry registry, String type) {
    String of = "(" + type + ") ";
    SqlType value = type.equals("json") ? SqlType.JSON : SqlType.JSONB;
    registry.strict(
        type + "_typeof" + of + "text", (a, _) -> JsonText.typeName(JsonText.check(text(a, 0))));
    registry.strict(
        type + "_array_length" + of + "int4",
        (a, _) -> elements(text(a, 0), "get array length of").count());
    registry.rows(
        type + "_array_elements" + of + type,
        (a, _) -> elements(text(a, 0), "extract elements from").iterator());
    registry.rows(
        type + "_array_elements_text" + of + "text",
        (a, _) -> elements(text(a, 0), "extract elements from").map(JsonParts::plain).iterator());
    registry.rows(
        type + "_object_keys" + of + "text",
        (a, _) -> fields(text(a, 0), type + "_object_keys").map(JsonParts.Part::name).iterator());
    registry.rows(
        type + "_each" + of + "record",
        (a, _) -> fields(text(a, 0), type + "_each").map(part -> row(part, value)).iterator());
    registry.rows(
        type + "_each_text" + of + "record",
        (a, _) ->
            fields(text(a, 0), type + "_each_text")
                .map(part -> row(part, SqlType.TEXT))
                .iterator());
  }

  private static @Nullable String path(String json, List<@Nullable Object> steps) {
    String current = json.strip();
    for (Object step : steps) {
      if (current == null || !(step instanceof String name)) {
        return null;
      }
      Integer index = JsonParts.isArray(current) ? JsonbReader.index(name) : null;
      current = index == null ? field(current, name) : element(current, index);
    }
    return current;
  }

  private static @Nullable String field(String json, String name) {
    return JsonParts.isObject(json) ? JsonIndex.of(json).field(name) : null;
  }

  private static @Nullable String element(String json, int index) {
    return JsonParts.isArray(json) ? JsonIndex.of(json).element(index) : null;
  }

  /// PostgreSQL stores a scalar jsonb as a one-element array, which `->` exposes.
  private static String asStored(String json) {
    return JsonParts.isArray(json) || JsonParts.isObject(json) ? json : "[" + json + "]";
  }

  private static Stream<String> elements(String json, String doing) {
    if (!JsonParts.isArray(json)) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "cannot " + doing + " a non-array");
    }
    return JsonParts.of(json).stream().map(JsonParts.Part::json);
  }

  private static Stream<JsonParts.Part> fields(String json, String function) {
    if (!JsonParts.isObject(json)) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "cannot call " + function + " on a non-object");
    }
    return JsonParts.of(json).stream();
  }

  private static RecordValue row(JsonParts.Part field, SqlType type) {
    List<@Nullable Object> values = new ArrayList<>();
    values.add(field.name());
    values.add(type.equals(SqlType.TEXT) ? JsonParts.plain(field.json()) : field.json());
    return new RecordValue(List.of(SqlType.TEXT, type), values);
  }
}
