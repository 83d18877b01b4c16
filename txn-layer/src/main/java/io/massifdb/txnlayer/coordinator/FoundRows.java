package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.IsolationLevel;
import java.util.HashSet;
import java.util.Set;

/**
 * Keys under which reads have found a committed row, so that the check of a foreign key need not
 * look again. At SERIALIZABLE that holds wherever S moves, since the reads are refreshed; at other
 * levels only while S stays. Confined to the transaction's thread.
 */
final class FoundRows {
  private static final int KEYS_MAX = 1_000;

  private final TransactionState state;
  private final Set<Key> keys = new HashSet<>();
  private Timestamp readAt = Timestamp.ZERO;

  FoundRows(TransactionState state) {
    this.state = state;
  }

  /** The read must have been noted. */
  void add(Key key) {
    if (state.readOnly || state.writeThrough.mayHaveLaid(key)) {
      return;
    }
    if (!isCurrent() || keys.size() == KEYS_MAX) {
      keys.clear();
      readAt = state.snapshot();
    }
    keys.add(key);
  }

  /** Whether the ranges have the row at S, whatever the buffer holds. */
  boolean contains(Key key) {
    return keys.contains(key) && isCurrent() && !state.writeThrough.mayHaveLaid(key);
  }

  /** Whether the check of a foreign key has nothing left to ask: no value, and no lock. */
  boolean suffices(Key key) {
    return contains(key)
        && (state.presenceLock(1) == LockStrength.NONE
            || state.held.holds(key, LockStrength.KEY_SHARED));
  }

  /** As {@link #suffices}; if so, the row has to be there at the commit. */
  boolean relyOn(Key key) {
    if (!suffices(key)) {
      return false;
    }
    if (state.isolation != IsolationLevel.SERIALIZABLE) {
      state.notePresent(key); // the read that found it may not be validated
    }
    return true;
  }

  void clear() {
    keys.clear();
  }

  private boolean isCurrent() {
    return state.isolation == IsolationLevel.SERIALIZABLE || state.snapshot().equals(readAt);
  }
}
