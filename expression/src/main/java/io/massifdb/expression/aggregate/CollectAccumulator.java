package io.massifdb.expression.aggregate;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.function.json.JsonFunctions;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// array_agg, json_agg, jsonb_agg: all values, NULLs too, in the order of arrival.
final class CollectAccumulator extends BoxedAccumulator<List<@Nullable Object>> {
  enum Shape {
    ARRAY,
    JSON,
    JSONB
  }

  private final SqlType element;
  private final Shape shape;
  private final EvaluationContext context;
  private boolean skipsNulls;

  /// @param context the session, whose time zone JSON shows
  CollectAccumulator(SqlType element, List<SqlType> types, Shape shape, EvaluationContext context) {
    this.element = types.isEmpty() ? element : types.getFirst();
    this.shape = shape;
    this.context = context;
  }

  /// Leaves out NULLs. A group that has only those gives an empty array.
  CollectAccumulator withoutNulls() {
    skipsNulls = true;
    return this;
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    List<@Nullable Object> values = getOrMake(group, ArrayList::new);
    if (arguments[0] != null || !skipsNulls) {
      values.add(arguments[0]);
      kept(arguments[0]);
    }
  }

  @Override
  public SqlType stateType() {
    return SqlType.array(element);
  }

  @Override
  public @Nullable Object state(int group) {
    List<@Nullable Object> values = get(group);
    return values == null ? null : ArrayValue.of(element, values);
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof ArrayValue array) {
      getOrMake(group, ArrayList::new).addAll(array.values());
      kept(array);
    }
  }

  @Override
  public @Nullable Object result(int group) {
    List<@Nullable Object> values = get(group);
    if (values == null) {
      return null;
    }
    ArrayValue array = ArrayValue.of(element, values);
    return switch (shape) {
      case ARRAY -> array;
      case JSON -> JsonFunctions.collected(array, context);
      case JSONB -> JsonText.canonical(JsonFunctions.elements(array, context));
    };
  }
}
