package io.massifdb.sqlengine.execution.routine;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.call.ClosableRows;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The rows of one call of a set-returning routine. All rows are added first, and then read once. A
/// large set spills to disk, so a caller that stops reading early must close it.
final class SetResult implements Iterator<@Nullable Object>, ClosableRows {
  private final Supplier<RowSpool> spools;
  private final BatchBuilder pending;
  private @Nullable RowSpool spool;
  private Supplier<@Nullable Batch> batches = () -> null;
  private @Nullable Batch batch;
  private int next;

  /// @param spools asked only when the set outgrows one batch
  SetResult(SqlType type, Supplier<RowSpool> spools) {
    this.spools = spools;
    this.pending = new BatchBuilder(List.of(type));
  }

  void add(@Nullable Object row) {
    pending.appendDatums(new @Nullable Object[] {row});
    if (pending.isFullOrLarge()) {
      spool = spool == null ? spools.get() : spool;
      spool.append(requireNonNull(pending.takeIfAny()));
    }
  }

  /// Switches from adding to reading.
  SetResult finished() {
    Batch last = pending.takeIfAny();
    if (spool == null) {
      batch = last;
    } else {
      if (last != null) {
        spool.append(last);
      }
      batches = spool.reader();
      batch = batches.get();
    }
    return this;
  }

  @Override
  public boolean hasNext() {
    while (batch != null && next == batch.size()) {
      batch = batches.get();
      next = 0;
    }
    if (batch == null) {
      close();
    }
    return batch != null;
  }

  @Override
  public @Nullable Object next() {
    if (!hasNext()) {
      throw new java.util.NoSuchElementException();
    }
    Batch current = requireNonNull(batch);
    return current.column(0).get(current.row(next++));
  }

  @Override
  public void close() {
    if (spool != null) {
      spool.close();
      spool = null;
    }
  }
}
