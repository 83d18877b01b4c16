package io.massifdb.execution.operator;

import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.vector.Batch;
import org.jspecify.annotations.Nullable;

/// One step of a running plan. Used by one thread: `open`, then `next` until it gives null, then
/// `close`. An operator under a correlated join is opened again after `close`, with other values of
/// the correlation; `close` may come without `open`, and twice. A batch stays valid until the next
/// call of `next` or `close`; whoever keeps rows longer copies them.
public interface Operator extends AutoCloseable, Restrictable {
  /// So many rows are wanted when there is no limit.
  int ALL = Integer.MAX_VALUE;

  /// Counts for the next `open`.
  @Override
  default void restrict(int column, KeyFilter keys) {}

  void open();

  /// The next rows, never an empty batch; null at the end.
  @Nullable Batch next();

  /// As [#next()], for a caller who will be content with so many more rows. An operator may read
  /// less ahead then; one that locks rows locks no more than these.
  default @Nullable Batch next(int wanted) {
    return next();
  }

  @Override
  void close();
}
