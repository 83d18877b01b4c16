package io.massifdb.expression.call;

import io.massifdb.expression.value.RecordValue;
import java.util.Iterator;
import java.util.Map;

/// Port to the cluster's replication slots; the session implements it, and checks the privileges.
public interface SlotAccess {
  long currentLsn();

  /// @return the position from which the slot has every change
  long create(String slot, String plugin, boolean temporary, boolean twoPhase);

  void drop(String slot);

  /// @return where the slot stands afterwards
  long advance(String slot, long lsn);

  /// Returns rows of `lsn`, `xid` and `data`.
  ///
  /// @param uptoLsn only transactions that commit before it; 0 for no limit
  /// @param uptoRows no further transaction starts after this many rows; 0 for no limit
  /// @param consume whether the slot moves past the changes
  Iterator<RecordValue> changes(
      String slot, long uptoLsn, long uptoRows, Map<String, String> options, boolean consume);
}
