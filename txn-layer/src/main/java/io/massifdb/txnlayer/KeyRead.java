package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;

/// An upcoming point read, for [TransactionReads#readAhead].
///
/// @param presenceOnly whether it is a foreign key check, which needs no value
public record KeyRead(Key key, LockStrength lock, boolean presenceOnly) {
  public static KeyRead ofRow(Key key, LockStrength lock) {
    return new KeyRead(key, lock, false);
  }

  public static KeyRead ofPresence(Key key) {
    return new KeyRead(key, LockStrength.NONE, true);
  }
}
