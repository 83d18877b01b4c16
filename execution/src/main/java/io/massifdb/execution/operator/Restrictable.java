package io.massifdb.execution.operator;

import io.massifdb.expression.hashtable.KeyFilter;

/// A source of rows that a join can filter by its keys.
public interface Restrictable {
  /// Tells the source, before it is read, that rows are not needed if their value in `column` is
  /// NULL or not among `keys`. The source may omit them but need not. Applies to the next read
  /// only.
  void restrict(int column, KeyFilter keys);
}
