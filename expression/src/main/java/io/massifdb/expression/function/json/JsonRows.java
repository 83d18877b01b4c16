package io.massifdb.expression.function.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Makes a row of a JSON object, as `json_populate_record` does: nested objects become rows, nested
/// arrays arrays of as many dimensions, and all else is read as the text of its field's type.
public final class JsonRows {
  private final EvaluationContext context;

  public JsonRows(EvaluationContext context) {
    this.context = context;
  }

  /// @param base supplies the fields that the object lacks
  public RecordValue row(String json, RowType type, @Nullable Object base) {
    if (!JsonParts.isObject(json)) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "cannot make a row of a JSON value that is no object");
    }
    Map<String, String> given = new HashMap<>();
    JsonParts.of(json).forEach(part -> given.put(part.name(), part.json()));
    List<@Nullable Object> values = new ArrayList<>();
    for (RowType.Field field : type.fields()) {
      Object before = base instanceof RecordValue row ? row.values().get(values.size()) : null;
      String part = given.get(field.name());
      values.add(part == null ? before : value(part, field.type(), before));
    }
    return new RecordValue(type.types(), values);
  }

  private @Nullable Object value(String json, SqlType type, @Nullable Object before) {
    String text = JsonParts.plain(json);
    if (text == null || type.kind() == TypeKind.JSON || type.kind() == TypeKind.JSONB) {
      return text == null ? null : TextParser.parse(json, type, context);
    }
    RowType row = type.row();
    boolean string = json.startsWith("\"");
    if (row != null && !string) {
      return row(json, row, before);
    }
    return type.isArray() && !string
        ? array(json, type)
        : Casts.cast(text, SqlType.UNKNOWN, type, false, context);
  }

  /// The first element of each level says how long the others are.
  public ArrayValue array(String json, SqlType type) {
    List<Integer> dimensions = new ArrayList<>();
    List<String> level = List.of(json);
    do {
      dimensions.add(JsonParts.of(level.getFirst()).size());
      level = elements(level, dimensions.getLast());
    } while (!level.isEmpty() && JsonParts.isArray(level.getFirst()));
    List<@Nullable Object> values = new ArrayList<>();
    level.forEach(element -> values.add(value(element, type.declaredElement(), null)));
    return values.isEmpty()
        ? ArrayValue.of(type.elementType(), values)
        : new ArrayValue(
            type.elementType(), values, dimensions, Collections.nCopies(dimensions.size(), 1));
  }

  private static List<String> elements(List<String> arrays, int length) {
    List<String> elements = new ArrayList<>();
    for (String array : arrays) {
      if (!JsonParts.isArray(array)) {
        throw new SqlException(SqlState.INVALID_TEXT_REPRESENTATION, "expected JSON array");
      }
      List<JsonParts.Part> parts = JsonParts.of(array);
      if (parts.size() != length) {
        throw new SqlException(SqlState.INVALID_TEXT_REPRESENTATION, "malformed JSON array")
            .withDetail("Multidimensional arrays must have sub-arrays with matching dimensions.");
      }
      parts.forEach(part -> elements.add(part.json()));
    }
    return elements;
  }
}
