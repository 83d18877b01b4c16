package io.massifdb.execution.memory;

import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Rows kept in memory, in columns, within the query's budget.
public final class RowStore implements AutoCloseable {
  private final MemoryBudget memory;
  private final List<SqlType> types;
  private final Vector[] columns;
  private int rows;
  private long reservedBytes;

  public RowStore(List<SqlType> types, MemoryBudget memory) {
    this(types, memory, 16);
  }

  public RowStore(List<SqlType> types, MemoryBudget memory, int capacity) {
    this.memory = memory;
    this.types = types;
    this.columns = Batch.vectors(types, capacity);
  }

  /// Opens the operator, stores all its rows and closes it.
  public static RowStore drain(
      Operator input, List<SqlType> types, MemoryBudget memory, EvaluationContext evaluation) {
    RowStore store = new RowStore(types, memory);
    try (input) {
      input.open();
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        evaluation.checkCancelled();
        store.append(batch);
      }
      return store;
    } catch (RuntimeException | Error failure) {
      store.close();
      throw failure;
    }
  }

  public void append(Batch batch) {
    for (int c = 0; c < columns.length; c++) {
      columns[c].appendFrom(batch.column(c), batch.selection(), 0, batch.size());
    }
    rows += batch.size();
    account();
  }

  public void append(Vector[] source, int row) {
    for (int c = 0; c < columns.length; c++) {
      columns[c].appendFrom(source[c], row);
    }
    rows++;
    if ((rows & 0xff) == 0) {
      account();
    }
  }

  public void appendDatums(@Nullable Object[] row) {
    for (int c = 0; c < columns.length; c++) {
      columns[c].append(row[c]);
    }
    rows++;
    if ((rows & 0xff) == 0) {
      account();
    }
  }

  private void account() {
    long held = 0;
    for (Vector column : columns) {
      held += column.memoryBytes();
    }
    if (held > reservedBytes) {
      memory.reserve(held - reservedBytes);
      reservedBytes = held;
    }
  }

  public int size() {
    return rows;
  }

  public long heldBytes() {
    return reservedBytes;
  }

  public List<SqlType> types() {
    return types;
  }

  public Vector[] columns() {
    return columns;
  }

  public Batch batch() {
    return new Batch(rows, columns);
  }

  /// Copies at most one batch of rows, starting at position `from` of `order` (or of the store, if
  /// `order` is null).
  public Batch slice(int @Nullable [] order, int from, int end) {
    int count = Math.min(Batch.CAPACITY, end - from);
    Vector[] copies = Batch.vectors(types, count);
    for (int c = 0; c < copies.length; c++) {
      copies[c].appendFrom(columns[c], order, from, from + count);
    }
    return new Batch(count, copies);
  }

  /// Drops the rows before `row` and moves the others to the front.
  public void dropBefore(int row) {
    if (row >= rows) {
      clear();
    } else if (row > 0) {
      Vector[] kept = Batch.vectors(types, rows - row);
      for (int c = 0; c < columns.length; c++) {
        kept[c].appendFrom(columns[c], null, row, rows);
      }
      System.arraycopy(kept, 0, columns, 0, kept.length);
      rows -= row;
    }
  }

  void clear() {
    for (Vector column : columns) {
      column.clear();
    }
    rows = 0;
  }

  /// Drops all rows and releases their memory.
  public void discard() {
    close();
    Vector[] empty = Batch.vectors(types, 16);
    System.arraycopy(empty, 0, columns, 0, empty.length);
    rows = 0;
  }

  @Override
  public void close() {
    memory.release(reservedBytes);
    reservedBytes = 0;
  }
}
