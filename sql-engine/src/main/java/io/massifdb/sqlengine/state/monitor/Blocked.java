package io.massifdb.sqlengine.state.monitor;

import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.systemcatalog.state.LockTarget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The lock that a session waits for.
///
/// @param target the row, table or advisory lock
/// @param blockers the known blocking sessions: holders first, then earlier waiters
/// @param queue the session's entry in a key's lock queue; null if it waits for a table
/// @param shownAs the lock that `pg_locks` shows it waiting for
record Blocked(
    LockTarget target,
    String mode,
    long sinceMillis,
    List<SessionReport> blockers,
    @Nullable KeyLock queue,
    LockTarget shownAs,
    String shownMode) {}
