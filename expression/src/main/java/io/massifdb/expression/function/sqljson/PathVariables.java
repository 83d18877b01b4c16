package io.massifdb.expression.function.sqljson;

import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.json.JsonDateTime;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.json.JsonPathSteps;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The values of PASSING, as the items that a path reads by `$name`.
public final class PathVariables {
  private final Map<String, Object> items = new HashMap<>();
  private final CallSite site;

  /// @param first the place of the first name among the arguments; names and values alternate
  PathVariables(@Nullable Object[] arguments, int first, CallSite site) {
    this.site = site;
    for (int i = first; i < arguments.length; i += 2) {
      Object value = arguments[i + 1];
      items.putIfAbsent(
          text(arguments, i),
          value == null ? JsonText.NULL : item(value, site.arguments().get(i + 1)));
    }
  }

  /// Whether a value of the type is passed as it is. The binder converts all others to jsonb.
  public static boolean takes(SqlType type) {
    return switch (type.kind()) {
      case BOOLEAN, INT2, INT4, INT8, NUMERIC, FLOAT4, FLOAT8, JSON, JSONB -> true;
      case DATE, TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ -> true;
      default -> type.kind().category() == 'S';
    };
  }

  private Object item(Object value, SqlType type) {
    return switch (type.kind()) {
      case JSON, JSONB -> JsonText.parse((String) value);
      case DATE, TIME, TIMETZ, TIMESTAMP, TIMESTAMPTZ ->
          new JsonDateTime(type.kind(), (Long) value, 0);
      case INT2, INT4, INT8, NUMERIC, FLOAT4, FLOAT8 -> {
        // JSON has no text for other numbers.
        if (Casts.cast(value, type, SqlType.NUMERIC, true, site.context()) instanceof Numeric number
            && number.isFinite()) {
          yield number;
        }
        throw SqlException.invalidParameter("NaN or Infinity cannot be passed to a JSON path");
      }
      default -> value;
    };
  }

  JsonPathSteps steps(JsonPath path, Object document) {
    return new JsonPathSteps(path, document, items, site.context()).usingZone(true);
  }
}
