package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import java.util.List;
import java.util.Set;

/// The row locks and guards that a transaction has taken since a call of [RowChecks#claims].
public interface Claims {
  /// Whether the checks since then have read at different timestamps.
  boolean haveMoved();

  /// Releases them all. No write made since then may be committed.
  void giveBackAll();

  /// Releases those of the keys that were not written.
  void giveBackUnwritten(List<Key> keys);

  /// Upgrades the locks of the `leaving` rows to exclusive, at READ COMMITTED. While it waits for
  /// one row, it gives back the locks on that row and all later ones.
  ///
  /// @param rows the rows locked for an update, in the statement's order
  /// @return false if one of the rows has changed meanwhile
  boolean upgrade(List<Key> rows, Set<Key> leaving);
}
