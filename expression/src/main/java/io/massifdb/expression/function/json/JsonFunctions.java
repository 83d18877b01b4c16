package io.massifdb.expression.function.json;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;
import static io.massifdb.expression.function.Arguments.value;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.pairs.Hstore;
import io.massifdb.expression.datetime.DateStyle;
import io.massifdb.expression.datetime.DateTimeFormat;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Operators and functions on json and jsonb.
public final class JsonFunctions {
  private JsonFunctions() {}

  public static void register(FunctionRegistry registry) {
    for (String type : List.of("json", "jsonb")) {

      registerMakers(registry, type);
    }
    JsonAccess.register(registry);
    JsonEdit.register(registry);
    registerContainment(registry);
    registry.strict(
        "||(jsonb,jsonb) jsonb",
        (a, _) ->
            JsonText.write(concatenate(JsonText.parse(text(a, 0)), JsonText.parse(text(a, 1)))));
    registry.strict("-(jsonb,text) jsonb", (a, _) -> remove(text(a, 0), text(a, 1)));
    registry.strict("-(jsonb,int4) jsonb", (a, _) -> remove(text(a, 0), small(a, 1)));

    registry.strict("array_get(jsonb,variadic any) jsonb", (a, _) -> JsonSubscripts.get(a));
    registry.lax("array_set(jsonb,jsonb,variadic any) jsonb", (a, _) -> JsonSubscripts.set(a));
    registry.strict(
        "jsonb_pretty(jsonb) text", (a, _) -> JsonPretty.write(JsonText.parse(text(a, 0))));
  }

  private static void registerMakers(FunctionRegistry registry, String type) {
    boolean binary = type.equals("jsonb");
    registry
        .lax(
            "to_" + type + "(anyelement) " + type,
            (a, site) ->
                a[0] == null
                    ? null
                    : shape(write(a[0], site.arguments().getFirst(), site.context()), binary))
        .with(Flag.STABLE);
    registry
        .lax(
            type + "_build_object(variadic any) " + type,
            (a, site) -> shape(buildObject(a, site), binary))
        .with(Flag.STABLE);
    registry
        .lax(
            type + "_build_array(variadic any) " + type,
            (a, site) -> {
              StringBuilder out = new StringBuilder("[");
              for (int i = 0; i < a.length; i++) {
                out.append(i == 0 ? "" : ", ");
                out.append(write(a[i], site.arguments().get(i), site.context()));
              }
              return shape(out.append("]").toString(), binary);
            })
        .with(Flag.STABLE);
    registry.lax(type + "_build_object() " + type, (_, _) -> "{}");
    registry.lax(type + "_build_array() " + type, (_, _) -> "[]");
  }

  private static String shape(String json, boolean binary) {
    return binary ? JsonText.canonical(json) : json;
  }

  private static String buildObject(@Nullable Object[] a, CallSite site) {
    if (a.length % 2 != 0) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "argument list must have even number of elements",
          null,
          "The arguments of json_build_object() must consist of alternating keys and values.");
    }
    StringBuilder out = new StringBuilder("{");
    for (int i = 0; i < a.length; i += 2) {
      Object key = a[i];
      if (key == null) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "argument " + (i + 1) + " cannot be null",
            null,
            "Object keys should be text.");
      }
      out.append(i == 0 ? "" : ", ");
      out.append(key(key, site.arguments().get(i), site.context()));
      out.append(" : ").append(write(a[i + 1], site.arguments().get(i + 1), site.context()));
    }
    return out.append("}").toString();
  }

  /// The elements of an array as a JSON array: `[1, 2]`.
  public static String elements(ArrayValue array, EvaluationContext context) {
    return elements(array, ", ", context);
  }

  /// As json_agg writes them: rows and arrays each on a line of their own.
  public static String collected(ArrayValue array, EvaluationContext context) {
    SqlType element = array.element();
    boolean structured = element.kind().category() == 'A' || element.kind() == TypeKind.RECORD;
    StringBuilder out = new StringBuilder("[");
    for (Object value : array.values()) {
      out.append(out.length() == 1 ? "" : structured && value != null ? ", \n " : ", ");
      out.append(write(value, element, context));
    }
    return out.append("]").toString();
  }

  static String elements(ArrayValue array, String separator, EvaluationContext context) {
    if (array.isEmpty()) {
      return "[]";
    }
    List<String> texts = new ArrayList<>();
    array.values().forEach(value -> texts.add(write(value, array.element(), context)));
    // From the innermost dimension outwards.
    for (int i = array.dimensions().size() - 1; i >= 0; i--) {
      int width = array.dimensions().get(i);
      List<String> rows = new ArrayList<>();
      for (int from = 0; from < texts.size(); from += width) {
        rows.add(
            "["
                + String.join(
                    i == 0 || !separator.contains("\n") ? separator : ",",
                    texts.subList(from, from + width))
                + "]");
      }
      texts.clear();
      texts.addAll(rows);
    }
    return texts.getFirst();
  }

  /// Writes a row as an object. An unnamed field is named after its position.
  static String fields(
      RecordValue row, @Nullable RowType type, String separator, EvaluationContext context) {
    StringBuilder out = new StringBuilder("{");
    for (int i = 0; i < row.values().size(); i++) {
      out.append(i == 0 ? "" : separator);
      JsonText.quote(out, type == null ? "f" + (i + 1) : type.fields().get(i).name());
      out.append(":").append(write(row.values().get(i), row.types().get(i), context));
    }
    return out.append("}").toString();
  }

  /// A value as the name of a field.
  public static String key(Object value, SqlType type, EvaluationContext context) {
    boolean scalar =
        switch (type.kind()) {
          case ARRAY, INT2VECTOR, OIDVECTOR, RECORD, JSON, JSONB, HSTORE -> false;
          default -> true;
        };
    if (!scalar) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "key value must be scalar, not array, composite, or json");
    }
    String json = write(value, type, context);
    return json.startsWith("\"") ? json : "\"" + json + "\"";
  }

  public static String write(@Nullable Object value, SqlType type, EvaluationContext context) {
    if (value == null) {
      return "null";
    }
    return switch (type.kind()) {
      case BOOLEAN -> (Boolean) value ? "true" : "false";
      case JSON, JSONB -> (String) value;
      case HSTORE -> Hstore.json((byte[]) value, false);
      case INT2, INT4, INT8 -> value.toString();
      case NUMERIC, FLOAT4, FLOAT8 -> {
        String text = TextFormat.format(value, type, context);
        yield Character.isLetter(text.charAt(text.length() - 1)) ? "\"" + text + "\"" : text;
      }
      case ARRAY, INT2VECTOR, OIDVECTOR -> elements((ArrayValue) value, ",", context);
      case RECORD -> fields((RecordValue) value, type.row(), ",", context);
      default -> {
        StringBuilder out = new StringBuilder();
        JsonText.quote(
            out,
            switch (type.kind()) {
              case DATE -> DateTimeFormat.formatDate((Long) value, DateStyle.DEFAULT);
              case TIMESTAMP -> DateTimeFormat.formatIso((Long) value, null);
              case TIMESTAMPTZ -> DateTimeFormat.formatIso((Long) value, context.timeZone());
              default -> TextFormat.format(value, type, context);
            });
        yield out.toString();
      }
    };
  }

  private static void registerContainment(FunctionRegistry registry) {
    registry.strict(
        "@>(jsonb,jsonb) bool",
        (a, _) -> contains(JsonText.parse(text(a, 0)), JsonText.parse(text(a, 1)), true));
    registry.strict(
        "<@(jsonb,jsonb) bool",
        (a, _) -> contains(JsonText.parse(text(a, 1)), JsonText.parse(text(a, 0)), true));
    registry.strict("?(jsonb,text) bool", (a, _) -> hasKey(JsonText.parse(text(a, 0)), text(a, 1)));
    registry.strict(
        "?|(jsonb,text[]) bool",
        (a, _) -> {
          Object root = JsonText.parse(text(a, 0));
          return array(a, 1).values().stream().anyMatch(key -> key != null && hasKey(root, key));
        });
    registry.strict(
        "?&(jsonb,text[]) bool",
        (a, _) -> {
          Object root = JsonText.parse(text(a, 0));
          return array(a, 1).values().stream().allMatch(key -> key == null || hasKey(root, key));
        });
  }

  private static boolean hasKey(Object root, Object key) {
    Work.checkpoint();
    return switch (root) {
      case Map<?, ?> object -> object.containsKey(key);
      case List<?> list -> list.contains(key);
      default -> root.equals(key);
    };
  }

  private static boolean contains(@Nullable Object whole, @Nullable Object part, boolean top) {
    Work.checkpoint();
    if (whole instanceof Map<?, ?> object && part instanceof Map<?, ?> wanted) {
      return wanted.entrySet().stream()
          .allMatch(entry ->
              object.containsKey(entry.getKey())
                  && contains(object.get(entry.getKey()), entry.getValue(), false));
    }
    if (whole instanceof List<?> list && part instanceof List<?> wanted) {
      return wanted.stream()
          .allMatch(one -> list.stream().anyMatch(other -> contains(other, one, false)));
    }
    if (top && whole instanceof List<?> list && !(part instanceof Map<?, ?>)) {
      return list.contains(part);
    }
    return whole != null && whole.equals(part);
  }

  private static Object concatenate(Object left, Object right) {
    if (left instanceof Map<?, ?> a && right instanceof Map<?, ?> b) {
      Map<String, Object> merged = JsonText.copy(a);
      merged.putAll(JsonText.copy(b));
      return merged;
    }
    List<Object> joined = new ArrayList<>();
    for (Object side : List.of(left, right)) {
      if (side instanceof List<?> list) {
        joined.addAll(list);
      } else {
        joined.add(side);
      }
    }
    return joined;
  }

  private static String remove(String json, Object key) {
    Object root = JsonText.parse(json);
    if (root instanceof Map<?, ?> object && key instanceof String) {
      Map<String, Object> copy = JsonText.copy(object);
      copy.remove(key);
      return JsonText.write(copy);
    }
    if (root instanceof List<?> list) {
      List<Object> copy = new ArrayList<>(list);
      if (key instanceof Integer index) {
        int place = index < 0 ? copy.size() + index : index;
        if (place >= 0 && place < copy.size()) {
          copy.subList(place, place + 1).clear();
        }
      } else {
        copy.removeIf(key::equals);
      }
      return JsonText.write(copy);
    }
    throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "cannot delete from scalar");
  }
}
