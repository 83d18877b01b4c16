package io.massifdb.expression.function.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.array.ArrayElements;
import io.massifdb.expression.json.JsonText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `jsonb['a'][0]`, read and assigned. Unlike jsonb_set, an assignment makes the objects and arrays
/// on its way.
final class JsonSubscripts {
  private JsonSubscripts() {}

  static @Nullable String get(@Nullable Object[] a) {
    Object value = JsonText.parse(Arguments.text(a, 0));
    for (int i = 1; i < a.length && value != null; i++) {
      Object step = Arguments.value(a, i);
      if (value instanceof Map<?, ?> object) {
        value = object.get(step.toString());
      } else if (value instanceof List<?> list) {
        int place = place(list, step);
        value = place >= 0 && place < list.size() ? list.get(place) : null;
      } else {
        value = null;
      }
    }
    return value == null ? null : JsonText.write(value);
  }

  /// @param a the document, the new value, the subscripts
  static String set(@Nullable Object[] a) {
    Object document = a[0] == null ? null : JsonText.parse(Arguments.text(a, 0));
    Object value = a[1] == null ? JsonText.NULL : JsonText.parse(Arguments.text(a, 1));
    List<Object> steps = new ArrayList<>();
    for (int i = 2; i < a.length; i++) {
      if (a[i] == null) {
        throw new SqlException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "jsonb subscript in assignment must not be null");
      }
      steps.add(Arguments.value(a, i));
    }
    return JsonText.write(set(document, value, steps));
  }

  private static Object set(@Nullable Object target, Object value, List<Object> steps) {
    if (steps.isEmpty()) {
      return value;
    }
    Object step = steps.getFirst();
    List<Object> rest = steps.subList(1, steps.size());
    boolean absent = target == null || target instanceof JsonText.Null;
    if (target instanceof List<?> || (absent && step instanceof Long)) {
      List<Object> list = new ArrayList<>();
      if (target instanceof List<?> before) {
        before.forEach(element -> list.add(java.util.Objects.requireNonNull(element)));
      }
      int place = place(list, step);
      ArrayElements.requireSize(Math.max(place, 0));
      if (place < 0) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE, "path element is out of range: " + step);
      }
      list.addAll(Collections.nCopies(Math.max(0, place + 1 - list.size()), JsonText.NULL));
      list.set(place, set(list.get(place), value, rest));
      return list;
    }
    if (!absent && !(target instanceof Map<?, ?>)) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "cannot replace existing key of a scalar");
    }
    Map<String, Object> object = JsonText.newObject();
    if (target instanceof Map<?, ?> before) {
      before.forEach(
          (key, field) -> object.put((String) key, java.util.Objects.requireNonNull(field)));
    }
    String key = step.toString();
    object.put(key, set(object.get(key), value, rest));
    return object;
  }

  private static int place(List<?> list, Object step) {
    String text = step.toString();
    if (!text.matches("-?\\d{1,9}")) {
      return -1;
    }
    int index = Integer.parseInt(text);
    return index < 0 ? list.size() + index : index;
  }
}
