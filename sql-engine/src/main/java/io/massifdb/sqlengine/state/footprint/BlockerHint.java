package io.massifdb.sqlengine.state.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.systemcatalog.state.Activity.Party;
import java.util.List;

/// Identifies a blocking or conflicting statement well enough for its gateway to look it up.
public sealed interface BlockerHint {
  /// The statement of this transaction that did `act` to the key.
  record Row(TransactionId transaction, Key key, Act act) implements BlockerHint {}

  enum Act {
    SPECULATES,
    LOCKS,
    WRITES
  }

  /// The last statement to have changed one of these objects since `sinceMillis`.
  record Ddl(List<Long> objects, long sinceMillis) implements BlockerHint {}

  /// The statement that a hint resolved to.
  ///
  /// @param objectId the object that it changed; 0 for a row
  /// @param atMillis when it did so; 0 for a row
  record Found(Party party, long objectId, long atMillis) {}
}
