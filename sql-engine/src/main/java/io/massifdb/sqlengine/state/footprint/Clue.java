package io.massifdb.sqlengine.state.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.systemcatalog.state.Activity.Party;
import java.util.List;

/** What is known of a statement that was in the way, by which its gateway can find it. */
public sealed interface Clue {
  /** It belongs to this transaction, and did that to the key. */
  record Row(TransactionId transaction, Key key, Act act) implements Clue {}

  /** What a statement does to a key. */
  enum Act {
    SPECULATES,
    LOCKS,
    WRITES
  }

  /** It is the last to have changed or fenced one of these objects since then. */
  record Ddl(List<Long> objects, long sinceMillis) implements Clue {}

  /**
   * The statement that a clue has led to.
   *
   * @param objectId what it changed or fenced; 0 for a row
   * @param atMillis when it did; 0 for a row
   */
  record Found(Party party, long objectId, long atMillis) {}
}
