package io.massifdb.execution.operator;

import io.massifdb.expression.hashtable.KeyFilter;

/// Rows of which a join may need a few only.
public interface Restrictable {
  /// Says, before they are read, that nobody has a use for rows whose value in a column is NULL or
  /// not among the keys. They may be left out, or not. Counts for one reading.
  void restrict(int column, KeyFilter keys);
}
