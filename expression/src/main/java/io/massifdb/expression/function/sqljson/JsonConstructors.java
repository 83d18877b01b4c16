package io.massifdb.expression.function.sqljson;

import static io.massifdb.expression.function.Arguments.truth;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.function.json.JsonFunctions;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.json.UniqueKeys;
import io.massifdb.expression.type.TypeKind;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// JSON_OBJECT, JSON_ARRAY and JSON_SCALAR. The type of the call is json or jsonb.
final class JsonConstructors {
  private JsonConstructors() {}

  /// @param a ABSENT ON NULL, WITH UNIQUE KEYS, and then keys and values in turn
  static String object(@Nullable Object[] a, CallSite site) {
    UniqueKeys keys = truth(a, 1) ? new UniqueKeys(isBinary(site)) : null;
    StringJoiner fields = new StringJoiner(", ", "{", "}");
    for (int i = 2; i < a.length; i += 2) {
      Object key = a[i];
      if (key == null) {
        throw isBinary(site)
            ? SqlException.invalidParameter("argument " + (i - 1) + ": key must not be null")
            : new SqlException(
                SqlState.NULL_VALUE_NOT_ALLOWED, "null value not allowed for object key");
      }
      String name = JsonFunctions.key(key, site.arguments().get(i), site.context());
      if (keys != null) {
        keys.add(name);
      }
      String value = written(a, i + 1, site);
      // As in PostgreSQL, a jsonb object also leaves out JSON's own null.
      boolean isNull = a[i + 1] == null || (isBinary(site) && value.strip().equals("null"));
      if (!isNull || !truth(a, 0)) {
        fields.add(name + " : " + value);
      }
    }
    return result(fields.toString(), site);
  }

  /// @param a ABSENT ON NULL, and then the elements
  static String array(@Nullable Object[] a, CallSite site) {
    StringJoiner elements = new StringJoiner(", ", "[", "]");
    for (int i = 1; i < a.length; i++) {
      if (a[i] != null || !truth(a, 0)) {
        elements.add(written(a, i, site));
      }
    }
    return result(elements.toString(), site);
  }

  static @Nullable String scalar(@Nullable Object[] a, CallSite site) {
    return a[0] == null ? null : result(written(a, 0, site), site);
  }

  private static String written(@Nullable Object[] a, int index, CallSite site) {
    return JsonFunctions.write(a[index], site.arguments().get(index), site.context());
  }

  private static boolean isBinary(CallSite site) {
    return site.result().kind() == TypeKind.JSONB;
  }

  private static String result(String json, CallSite site) {
    return isBinary(site) ? JsonText.canonical(json) : json;
  }
}
