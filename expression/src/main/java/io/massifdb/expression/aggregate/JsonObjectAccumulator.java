package io.massifdb.expression.aggregate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.function.json.JsonFunctions;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.json.UniqueKeys;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// json_object_agg and its kin: one field for each row. The state has the keys and the values in
/// turn, as JSON; an absent value is empty.
final class JsonObjectAccumulator extends BoxedAccumulator<List<String>> {
  /// @param strict whether a field with a NULL value is left out; its key must still be unique
  record Options(boolean binary, boolean strict, boolean unique) {}

  private final List<SqlType> types;
  private final Options options;
  private final EvaluationContext context;

  JsonObjectAccumulator(List<SqlType> types, boolean binary, EvaluationContext context) {
    this(types, new Options(binary, false, false), context);
  }

  JsonObjectAccumulator(List<SqlType> types, Options options, EvaluationContext context) {
    this.types = types;
    this.options = options;
    this.context = context;
  }

  private void add(int group, String part) {
    getOrMake(group, ArrayList::new).add(part);
    kept(part);
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    Object key = arguments[0];
    if (key == null) {
      throw !options.binary() && (options.strict() || options.unique())
          ? new SqlException(
              SqlState.NULL_VALUE_NOT_ALLOWED, "null value not allowed for object key")
          : new SqlException(SqlState.INVALID_PARAMETER_VALUE, "field name must not be null");
    }
    add(group, JsonFunctions.key(key, types.getFirst(), context));
    String value = JsonFunctions.write(arguments[1], types.getLast(), context);
    // As in PostgreSQL, a jsonb object also leaves out JSON's own null.
    boolean isNull = arguments[1] == null || (options.binary() && value.strip().equals("null"));
    add(group, isNull && options.strict() ? "" : value);
  }

  @Override
  public SqlType stateType() {
    return SqlType.array(SqlType.TEXT);
  }

  @Override
  public @Nullable Object state(int group) {
    List<String> parts = get(group);
    return parts == null ? null : ArrayValue.of(SqlType.TEXT, parts);
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof ArrayValue array) {
      array.values().forEach(part -> add(group, String.valueOf(part)));
    }
  }

  @Override
  public @Nullable Object result(int group) {
    List<String> parts = get(group);
    if (parts == null) {
      return null;
    }
    UniqueKeys keys = new UniqueKeys(options.binary());
    StringJoiner fields = new StringJoiner(", ", "{ ", " }");
    for (int i = 0; i < parts.size(); i += 2) {
      if (options.unique()) {
        keys.add(parts.get(i));
      }
      if (!parts.get(i + 1).isEmpty()) {
        fields.add(parts.get(i) + " : " + parts.get(i + 1));
      }
    }
    return options.binary() ? JsonText.canonical(fields.toString()) : fields.toString();
  }
}
