package io.massifdb.execution.operator;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects rows until there is a batch of them.
public final class BatchBuilder {
  private static final int MEASURED_EVERY = 16;
  private static final int LARGE_BYTES = 256 << 10;
  private static final int EMPTY_COLUMN_BYTES = 64 * Batch.CAPACITY;

  private final List<SqlType> types;
  private Vector[] columns;
  private int rows;

  public BatchBuilder(List<SqlType> types) {
    this.types = types;
    this.columns = Batch.vectors(types, 16);
  }

  public int size() {
    return rows;
  }

  public boolean isFull() {
    return rows >= Batch.CAPACITY;
  }

  /// For a producer whose rows may be so wide that a full batch would not fit into memory.
  public boolean isFullOrLarge() {
    // Measuring after every row would slow narrow rows down.
    if (rows > MEASURED_EVERY && rows % MEASURED_EVERY != 0) {
      return isFull();
    }
    long bytes = 0;
    for (Vector column : columns) {
      bytes += column.memoryBytes();
    }
    return isFull() || bytes >= LARGE_BYTES + (long) EMPTY_COLUMN_BYTES * columns.length;
  }

  /// Appends a left row and a right row side by side. A negative row number stands for NULLs.
  public void append(Vector[] left, int leftRow, Vector[] right, int rightRow) {
    place(0, left, leftRow);
    place(left.length, right, rightRow);
    rows++;
  }

  public void append(Vector[] source, int row) {
    place(0, source, row);
    rows++;
  }

  private void place(int first, Vector[] source, int row) {
    for (int c = 0; c < source.length; c++) {
      if (row < 0) {
        columns[first + c].appendNull();
      } else {
        columns[first + c].appendFrom(source[c], row);
      }
    }
  }

  public void appendDatums(@Nullable Object... row) {
    for (int c = 0; c < columns.length; c++) {
      columns[c].append(row[c]);
    }
    rows++;
  }

  /// Returns the rows so far and resets the builder.
  public Batch take() {
    Batch batch = new Batch(rows, columns);
    columns = Batch.vectors(types, Math.min(Math.max(16, rows), Batch.CAPACITY));
    rows = 0;
    return batch;
  }

  public @Nullable Batch takeIfAny() {
    return rows == 0 ? null : take();
  }
}
