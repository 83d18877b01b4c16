package io.massifdb.expression.vector;

import io.massifdb.expression.type.SqlType;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Up to [#CAPACITY] rows in columns. The columns keep all physical rows; an optional selection
/// lists the selected ones in ascending order. [#size] counts the selected rows.
public final class Batch {
  public static final int CAPACITY = 1024;

  private final Vector[] columns;
  private final int rowCount;
  private final int @Nullable [] selection;
  private final int size;

  /// Creates a batch with all rows selected.
  public Batch(int rowCount, Vector... columns) {
    this(rowCount, columns, null, rowCount);
  }

  /// @param selection the selected physical rows, in its first `size` entries; null for all
  public Batch(int rowCount, Vector[] columns, int @Nullable [] selection, int size) {
    this.columns = columns;
    this.rowCount = rowCount;
    this.selection = selection;
    this.size = size;
  }

  public static Vector[] vectors(List<SqlType> types, int capacity) {
    Vector[] vectors = new Vector[types.size()];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = Vector.create(types.get(i), capacity);
    }
    return vectors;
  }

  /// The number of selected rows.
  public int size() {
    return size;
  }

  /// Number of physical rows.
  public int rowCount() {
    return rowCount;
  }

  public int columnCount() {
    return columns.length;
  }

  public Vector column(int index) {
    return columns[index];
  }

  public Vector[] columns() {
    return columns;
  }

  public int @Nullable [] selection() {
    return selection;
  }

  /// Returns the physical row of the i-th selected row.
  public int row(int i) {
    return selection == null ? i : selection[i];
  }

  /// Returns a value of the i-th selected row.
  public @Nullable Object get(int i, int column) {
    return columns[column].get(row(i));
  }

  /// The values of the i-th living row.
  public @Nullable Object[] datums(int i) {
    return datums(i, 0, columns.length);
  }

  /// The values of the i-th living row in the columns from `from` to just before `end`.
  public @Nullable Object[] datums(int i, int from, int end) {
    @Nullable Object[] values = new @Nullable Object[end - from];
    for (int c = from; c < end; c++) {
      values[c - from] = get(i, c);
    }
    return values;
  }

  public Batch select(int[] rows, int count) {
    return new Batch(rowCount, columns, rows, count);
  }

  public Batch withoutColumns() {
    return new Batch(rowCount, new Vector[0], selection, size);
  }

  /// Returns a batch without a selection, copying the selected rows if necessary.
  public Batch compact() {
    int[] rows = selection;
    if (rows == null) {
      return this;
    }
    Vector[] copies = new Vector[columns.length];
    for (int c = 0; c < copies.length; c++) {
      Vector copy = Vector.create(columns[c].type(), size);
      copy.appendFrom(columns[c], rows, 0, size);
      copies[c] = copy;
    }
    return new Batch(size, copies);
  }

  /// Returns the selected rows from `from` to `end`, exclusive.
  public Batch part(int from, int end) {
    if (end - from == size()) {
      return this;
    }
    int[] rows = new int[end - from];
    Arrays.setAll(rows, i -> row(from + i));
    return select(rows, rows.length);
  }

  public long memoryBytes() {
    long bytes = 0;
    for (Vector column : columns) {
      bytes += column.memoryBytes();
    }
    return bytes;
  }
}
