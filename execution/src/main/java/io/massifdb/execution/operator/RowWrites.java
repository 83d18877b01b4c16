package io.massifdb.execution.operator;

import io.massifdb.expression.vector.Batch;
import org.jspecify.annotations.Nullable;

/// The rows of a batch as arrays of datums, which is how they are written.
public final class RowWrites {
  private final Batch batch;

  public RowWrites(Batch batch) {
    this.batch = batch;
  }

  public @Nullable Object[] row(int index) {
    return row(index, 0, batch.columnCount());
  }

  public @Nullable Object[] row(int index, int from, int end) {
    @Nullable Object[] row = new @Nullable Object[end - from];
    for (int c = from; c < end; c++) {
      row[c - from] = batch.get(index, c);
    }
    return row;
  }
}
