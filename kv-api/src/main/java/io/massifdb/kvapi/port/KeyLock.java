package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.TransactionId;
import java.util.List;

/**
 * A lock that a transaction holds or waits for at a leaseholder, as it is shown to people.
 *
 * @param blockers empty if the lock is held; else the holders in the way, then waiters ahead
 * @param sinceMillis when the wait began, by the wall clock; 0 if the lock is held
 */
public record KeyLock(
    TransactionId transaction,
    Key key,
    LockStrength strength,
    List<TransactionId> blockers,
    long sinceMillis) {
  public boolean isHeld() {
    return blockers.isEmpty();
  }
}
