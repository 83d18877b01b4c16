package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.TransactionId;
import java.util.List;

/// A lock that a transaction holds or waits for at a leaseholder, for display.
///
/// @param blockers empty if the lock is held; otherwise the conflicting holders, then the waiters
///   ahead
/// @param sinceMillis the wall-clock time at which the wait began; 0 if the lock is held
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
