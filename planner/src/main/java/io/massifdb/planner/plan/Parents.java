package io.massifdb.planner.plan;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The entries of a referenced index that a foreign key looks up, in key order.
///
/// @param rowKeys gives the key of an entry's row; null unless rows are locked apart from entries
public record Parents(List<Key> keys, @Nullable Function<KeyValue, Key> rowKeys) {
  /// Whether the check locks the rows before their entries, so that FOR UPDATE holds it up. That
  /// takes two more round trips, and only READ COMMITTED needs it: the other levels read a snapshot
  /// that no lock brings up to date. No entry may be locked ahead then, since a deletion also takes
  /// the row first.
  public boolean locksRows(boolean readCommitted) {
    return rowKeys != null && readCommitted;
  }
}
