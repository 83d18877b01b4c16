package io.massifdb.sqlengine.state.monitor;

import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.systemcatalog.state.LockTarget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a session waits for.
 *
 * @param target the row, table or advisory lock
 * @param blockers those sessions that are known to be in the way: holders, then waiters ahead
 * @param queue its place in the queue of a key; null when it waits for a table
 * @param shownAs the lock that {@code pg_locks} shows it waiting for
 */
record Blocked(
    LockTarget target,
    String mode,
    long sinceMillis,
    List<SessionReport> blockers,
    @Nullable KeyLock queue,
    LockTarget shownAs,
    String shownMode) {}
