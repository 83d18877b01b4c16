package io.massifdb.expression.aggregate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.function.json.JsonFunctions;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// json_object_agg and jsonb_object_agg: one field for each row.
final class JsonObjectAccumulator extends BoxedAccumulator<List<String>> {
  private final List<SqlType> types;
  private final boolean binary;
  private final EvaluationContext context;

  JsonObjectAccumulator(List<SqlType> types, boolean binary, EvaluationContext context) {
    this.types = types;
    this.binary = binary;
    this.context = context;
  }

  private void add(int group, String field) {
    getOrMake(group, ArrayList::new).add(field);
    kept(field);
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    Object key = arguments[0];
    if (key == null) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "field name must not be null");
    }
    StringBuilder field = new StringBuilder();
    field.append(JsonFunctions.key(key, types.getFirst(), context));
    field.append(" : ");
    field.append(JsonFunctions.write(arguments[1], types.getLast(), context));
    add(group, field.toString());
  }

  @Override
  public SqlType stateType() {
    return SqlType.array(SqlType.TEXT);
  }

  @Override
  public @Nullable Object state(int group) {
    List<String> fields = get(group);
    return fields == null ? null : ArrayValue.of(SqlType.TEXT, fields);
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof ArrayValue array) {
      array.values().forEach(field -> add(group, String.valueOf(field)));
    }
  }

  @Override
  public @Nullable Object result(int group) {
    List<String> fields = get(group);
    if (fields == null) {
      return null;
    }
    String text = "{ " + String.join(", ", fields) + " }";
    return binary ? JsonText.canonical(text) : text;
  }
}
