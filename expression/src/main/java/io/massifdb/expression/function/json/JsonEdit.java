package io.massifdb.expression.function.json;

import static io.massifdb.expression.SqlException.invalidParameter;
import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.text;
import static io.massifdb.expression.function.Arguments.truth;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.json.JsonbReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One change at the end of a path into a jsonb. A path that leads nowhere changes nothing.
///
/// @param value as [JsonText#parse] gives it
record JsonEdit(Action action, List<@Nullable Object> path, Object value) {
  enum Action {
    REPLACE,
    REPLACE_OR_ADD,
    INSERT_BEFORE,
    INSERT_AFTER,
    DELETE
  }

  static void register(FunctionRegistry registry) {
    registry.strict("#-(jsonb,text[]) jsonb", (a, _) -> edit(a, Action.DELETE));
    registry.strict("jsonb_set(jsonb,text[],jsonb,bool=) jsonb", (a, _) -> set(a));
    registry.lax("jsonb_set_lax(jsonb,text[],jsonb,bool=,text=) jsonb", (a, _) -> setLax(a));
    registry.strict(
        "jsonb_insert(jsonb,text[],jsonb,bool=) jsonb",
        (a, _) ->
            edit(a, a.length > 3 && truth(a, 3) ? Action.INSERT_AFTER : Action.INSERT_BEFORE));
  }

  private static String set(@Nullable Object[] a) {
    return edit(a, a.length < 4 || truth(a, 3) ? Action.REPLACE_OR_ADD : Action.REPLACE);
  }

  private static @Nullable String setLax(@Nullable Object[] a) {
    if (a[0] == null || a[1] == null || (a.length > 3 && a[3] == null)) {
      return null;
    }
    return switch (a[2] != null || a.length < 5 ? "use_json_null" : String.valueOf(a[4])) {
      case "use_json_null" -> set(a);
      case "delete_key" -> edit(a, Action.DELETE);
      case "return_target" -> text(a, 0);
      case "raise_exception" ->
          throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, "JSON value must not be null");
      default ->
          throw invalidParameter(
              "null_value_treatment must be \"delete_key\", \"return_target\", \"use_json_null\","
                  + " or \"raise_exception\"");
    };
  }

  private static String edit(@Nullable Object[] a, Action action) {
    Object root = JsonText.parse(text(a, 0));
    if (!(root instanceof Map || root instanceof List)) {
      throw invalidParameter(
          "cannot " + (action == Action.DELETE ? "delete" : "set") + " path in scalar");
    }
    Object value = a.length > 2 && a[2] != null ? JsonText.parse(text(a, 2)) : JsonText.NULL;
    JsonEdit edit = new JsonEdit(action, array(a, 1).values(), value);
    // With nothing to find, PostgreSQL does not look at the path.
    boolean empty =
        text(a, 0).length() == 2 && (action == Action.DELETE || action == Action.REPLACE);
    return (empty || edit.path.isEmpty()) ? text(a, 0) : JsonText.write(edit.within(root, 0));
  }

  private Object within(Object node, int depth) {
    if (!(path.get(depth) instanceof String step)) {
      throw badStep(SqlState.NULL_VALUE_NOT_ALLOWED, depth, "null");
    }
    return switch (node) {
      case Map<?, ?> object -> inObject(JsonText.copy(object), step, depth);
      case List<?> array -> inArray(new ArrayList<>(array), step, depth);
      default -> node;
    };
  }

  private Object inObject(Map<String, Object> object, String name, int depth) {
    if (depth + 1 < path.size()) {
      object.computeIfPresent(name, (_, field) -> within(field, depth + 1));
      return object;
    }
    switch (action) {
      case REPLACE -> object.replace(name, value);
      case REPLACE_OR_ADD -> object.put(name, value);
      case DELETE -> object.remove(name);
      case INSERT_BEFORE, INSERT_AFTER -> {
        if (object.put(name, value) != null) {
          throw invalidParameter("cannot replace existing key")
              .withHint("Try using the function jsonb_set to replace key value.");
        }
      }
    }
    return object;
  }

  private Object inArray(List<Object> array, String step, int depth) {
    Integer index = JsonbReader.index(step);
    if (index == null) {
      throw badStep(
          SqlState.INVALID_TEXT_REPRESENTATION, depth, "not an integer: \"" + step + "\"");
    }
    int place = index < 0 ? array.size() + index : index;
    boolean last = depth + 1 == path.size();
    if (place < 0 || place >= array.size()) {
      if (last && action != Action.REPLACE && action != Action.DELETE) {
        array.add(place < 0 ? 0 : array.size(), value);
      }
    } else if (!last) {
      array.set(place, within(array.get(place), depth + 1));
    } else {
      switch (action) {
        case REPLACE, REPLACE_OR_ADD -> array.set(place, value);
        case INSERT_BEFORE -> array.add(place, value);
        case INSERT_AFTER -> array.add(place + 1, value);
        case DELETE -> array.remove(place);
      }
    }
    return array;
  }

  private static SqlException badStep(SqlState state, int depth, String what) {
    return new SqlException(state, "path element at position " + (depth + 1) + " is " + what);
  }
}
