package io.massifdb.expression.vector;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Footprint;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Values that have no flat form: interval, arrays, records.
public final class ObjectVector extends Vector {
  private @Nullable Object[] values;

  /// [#memoryBytes] measures each row once, since its callers ask again after every append.
  private int measuredRows;

  private long measuredBytes;

  public ObjectVector(SqlType type, int capacity) {
    super(type, capacity);
    this.values = new @Nullable Object[capacity];
  }

  @Override
  void spreadValue() {
    Arrays.fill(values, 1, size(), value(0));
  }

  @Override
  void reserve(int rows) {
    if (rows > values.length) {
      values = Arrays.copyOf(values, Math.max(rows, values.length * 2));
    }
  }

  @Override
  public void clear() {
    Arrays.fill(values, 0, size(), null);
    measuredRows = 0;
    measuredBytes = 0;
    super.clear();
  }

  @Override
  Object value(int row) {
    return Objects.requireNonNull(values[row]);
  }

  @Override
  public void setValue(int row, Object boxed) {
    put(row, boxed);
  }

  private void put(int row, @Nullable Object boxed) {
    if (row < measuredRows) {
      measuredBytes += Footprint.of(boxed) - Footprint.of(values[row]);
    }
    values[row] = boxed;
  }

  @Override
  void copyValue(Vector source, int sourceRow, int row) {
    put(row, ((ObjectVector) source).values[sourceRow]);
  }

  @Override
  public long memoryBytes() {
    for (int row = measuredRows; row < size(); row++) {
      measuredBytes += Footprint.of(values[row]);
    }
    measuredRows = Math.max(measuredRows, size());
    return Math.max(values.length * 64L, measuredBytes) + nullBytes();
  }
}
