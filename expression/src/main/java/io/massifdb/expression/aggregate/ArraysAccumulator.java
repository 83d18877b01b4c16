package io.massifdb.expression.aggregate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// array_agg over arrays of equal shape. The result has one more dimension.
final class ArraysAccumulator extends BoxedAccumulator<List<ArrayValue>> {
  private final SqlType element;

  ArraysAccumulator(List<SqlType> types, SqlType result) {
    this.element = types.isEmpty() ? result.elementType() : types.getFirst().elementType();
  }

  private static SqlException unlike() {
    return new SqlException(
        SqlState.ARRAY_SUBSCRIPT_ERROR, "cannot accumulate arrays of different dimensionality");
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    if (!(arguments[0] instanceof ArrayValue next)) {
      throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, "cannot accumulate null arrays");
    }
    if (next.isEmpty()) {
      throw new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "cannot accumulate empty arrays");
    }
    add(group, next);
  }

  private void add(int group, ArrayValue next) {
    List<ArrayValue> arrays = getOrMake(group, ArrayList::new);
    if (!arrays.isEmpty() && !arrays.getFirst().dimensions().equals(next.dimensions())) {
      throw unlike();
    }
    arrays.add(next);
    kept(next);
  }

  @Override
  public SqlType stateType() {
    return SqlType.RECORD;
  }

  @Override
  public @Nullable Object state(int group) {
    List<ArrayValue> arrays = get(group);
    if (arrays == null) {
      return null;
    }
    List<SqlType> types = arrays.stream().map(_ -> SqlType.array(element)).toList();
    return new RecordValue(types, new ArrayList<@Nullable Object>(arrays));
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof RecordValue row) {
      row.values()
          .forEach(array -> add(group, (ArrayValue) java.util.Objects.requireNonNull(array)));
    }
  }

  @Override
  public @Nullable Object result(int group) {
    List<ArrayValue> arrays = get(group);
    if (arrays == null) {
      return null;
    }
    List<@Nullable Object> values = new ArrayList<>();
    arrays.forEach(array -> values.addAll(array.values()));
    List<Integer> dimensions = new ArrayList<>(List.of(arrays.size()));
    dimensions.addAll(arrays.getFirst().dimensions());
    List<Integer> bounds = new ArrayList<>(List.of(1));
    bounds.addAll(arrays.getFirst().lowerBounds());
    return new ArrayValue(element, values, dimensions, bounds);
  }
}
