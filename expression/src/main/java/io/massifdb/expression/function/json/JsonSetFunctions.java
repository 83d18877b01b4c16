package io.massifdb.expression.function.json;

import static io.massifdb.expression.SqlException.invalidParameter;
import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// JSON made of arrays and rows, and without some of its fields.
public final class JsonSetFunctions {
  private JsonSetFunctions() {}

  public static void register(FunctionRegistry registry) {
    for (String type : List.of("json", "jsonb")) {

      Function.Scalar strip =
          (a, _) -> {
            String kept = withoutNulls(text(a, 0), a.length > 1 && Arguments.truth(a, 1));
            return type.equals("json") ? kept : JsonText.canonical(kept);
          };
      registry.strict(type + "_strip_nulls(" + type + ") " + type, strip);
      registry.strict(type + "_strip_nulls(" + type + ",bool) " + type, strip).newerThan15();

      registry.strict(
          type + "_object(text[]) " + type, (a, _) -> object(array(a, 0), type.equals("jsonb")));
      registry.strict(
          type + "_object(text[],text[]) " + type,
          (a, _) -> object(array(a, 0), array(a, 1), type.equals("jsonb")));
    }

    registry.strict(
        "-(jsonb,text[]) jsonb",
        (a, _) -> {
          Object root = JsonText.parse(text(a, 0));
          for (Object key : array(a, 1).values()) {
            root = key == null ? root : withoutKey(root, (String) key);
          }
          return JsonText.write(root);
        });
    registry
        .strict(
            "array_to_json(anyarray,bool=) json",
            (a, site) ->
                JsonFunctions.elements(
                    array(a, 0),
                    a.length > 1 && Arguments.truth(a, 1) ? ",\n " : ",",
                    site.context()))
        .with(Function.Flag.STABLE);
    registry
        .strict(
            "row_to_json(record) json",
            (a, site) -> JsonFunctions.write(a[0], site.arguments().getFirst(), site.context()))
        .with(Function.Flag.STABLE);
    registry
        .strict(
            "row_to_json(record,bool) json",
            (a, site) ->
                JsonFunctions.fields(
                    (RecordValue) Arguments.value(a, 0),
                    site.arguments().getFirst().row(),
                    Arguments.truth(a, 1) ? ",\n " : ",",
                    site.context()))
        .with(Function.Flag.STABLE);
  }

  /// In the order of the text, without its blanks.
  private static String withoutNulls(String json, boolean inArrays) {
    Work.checkpoint();
    boolean object = JsonParts.isObject(json);
    if (!object && !JsonParts.isArray(json)) {
      return json.strip();
    }
    StringJoiner kept = object ? new StringJoiner(",", "{", "}") : new StringJoiner(",", "[", "]");
    for (JsonParts.Part part : JsonParts.of(json)) {
      if (!part.json().equals("null") || !(object || inArrays)) {
        String key = object ? JsonText.write(part.name()) + ":" : "";
        kept.add(key + withoutNulls(part.json(), inArrays));
      }
    }
    return kept.toString();
  }

  private static Object withoutKey(Object root, String key) {
    Work.checkpoint();
    return switch (root) {
      case Map<?, ?> object -> {
        Map<Object, @Nullable Object> kept = new LinkedHashMap<>(object);
        kept.remove(key);
        yield kept;
      }
      case List<?> list -> list.stream().filter(it -> !key.equals(it)).toList();
      default -> throw invalidParameter("cannot delete from scalar");
    };
  }

  private static String object(ArrayValue pairs, boolean binary) {
    if (pairs.dimensions().size() > 2) {
      throw new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "wrong number of array subscripts");
    }
    boolean table = pairs.dimensions().size() == 2;
    if (table && pairs.dimensions().get(1) != 2) {
      throw new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "array must have two columns");
    }
    if (pairs.size() % 2 != 0) {
      throw new SqlException(
          SqlState.ARRAY_SUBSCRIPT_ERROR, "array must have even number of elements");
    }
    List<@Nullable Object> keys = new ArrayList<>();
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      keys.add(pairs.values().get(i));
      values.add(pairs.values().get(i + 1));
    }
    return object(keys, values, binary);
  }

  private static String object(ArrayValue keys, ArrayValue values, boolean binary) {
    if (keys.dimensions().size() > 1 || values.dimensions().size() > 1) {
      throw new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "wrong number of array subscripts");
    }
    if (keys.size() != values.size()) {
      throw new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "mismatched array dimensions");
    }
    return object(keys.values(), values.values(), binary);
  }

  private static String object(
      List<@Nullable Object> keys, List<@Nullable Object> values, boolean binary) {
    StringBuilder out = new StringBuilder("{");
    for (int i = 0; i < keys.size(); i++) {
      if (keys.get(i) == null) {
        throw new SqlException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "null value not allowed for object key");
      }
      out.append(i == 0 ? "" : ", ");
      JsonText.quote(out, (String) keys.get(i));
      out.append(" : ");
      Object value = values.get(i);
      if (value == null) {
        out.append("null");
      } else {
        JsonText.quote(out, (String) value);
      }
    }
    String text = out.append("}").toString();
    return binary ? JsonText.canonical(text) : text;
  }
}
