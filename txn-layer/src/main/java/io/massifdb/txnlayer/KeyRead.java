package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;

/**
 * A read by key that is about to come.
 *
 * @param presenceOnly it is the check of a foreign key, which needs no value
 */
public record KeyRead(Key key, LockStrength lock, boolean presenceOnly) {
  public static KeyRead ofRow(Key key, LockStrength lock) {
    return new KeyRead(key, lock, false);
  }

  public static KeyRead ofPresence(Key key) {
    return new KeyRead(key, LockStrength.NONE, true);
  }
}
