package io.massifdb.sqlengine.execution.history;

import io.massifdb.expression.value.RecordValue;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Rows that are computed one at a time, when they are asked for.
abstract class ComputedRows implements Iterator<RecordValue> {
  private @Nullable RecordValue next;
  private boolean ended;

  /// Returns null at the end, and is not called again then.
  abstract @Nullable RecordValue compute();

  @Override
  public final boolean hasNext() {
    if (next == null && !ended) {
      next = compute();
      ended = next == null;
    }
    return !ended;
  }

  @Override
  public final RecordValue next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    RecordValue row = Objects.requireNonNull(next);
    next = null;
    return row;
  }
}
