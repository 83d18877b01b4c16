package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.IsolationLevel;
import java.util.HashSet;
import java.util.Set;

/// Remembers the keys at which reads found a committed row, so that a foreign key check need not
/// read them again. At SERIALIZABLE the entries stay valid when the read timestamp advances,
/// because the reads are refreshed. At other levels they do not. Confined to the transaction's
/// thread.
final class FoundRows {
  private static final int KEYS_MAX = 1_000;

  private final TransactionState state;
  private final Set<Key> keys = new HashSet<>();
  private Timestamp readAt = Timestamp.ZERO;

  FoundRows(TransactionState state) {
    this.state = state;
  }

  /// The caller must already have recorded the read for validation.
  void add(Key key) {
    if (state.readOnly || state.writeThrough.mayHaveFlushed(key)) {
      return;
    }
    if (!isCurrent() || keys.size() == KEYS_MAX) {
      keys.clear();
      readAt = state.snapshot();
    }
    keys.add(key);
  }

  /// Returns whether the row is known to exist at the read timestamp, ignoring buffered writes.
  boolean contains(Key key) {
    return keys.contains(key) && isCurrent() && !state.writeThrough.mayHaveFlushed(key);
  }

  /// Returns whether a foreign key check needs neither a read nor a lock for the key.
  boolean suffices(Key key) {
    return contains(key)
        && (state.presenceLock(1) == LockStrength.NONE
            || state.held.holds(key, LockStrength.KEY_SHARED));
  }

  /// Like [#suffices], and if so requires the row to still exist at the commit.
  boolean relyOn(Key key) {
    if (!suffices(key)) {
      return false;
    }
    if (state.isolation != IsolationLevel.SERIALIZABLE) {
      state.notePresent(key); // the original read may not be validated
    }
    return true;
  }

  void clear() {
    keys.clear();
  }

  private boolean isCurrent() {
    return state.isolation == IsolationLevel.SERIALIZABLE
        || (!state.draws.areDue() && state.snapshot().equals(readAt));
  }
}
