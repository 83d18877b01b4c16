package io.massifdb.sqlengine.state.monitor;

import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockReport;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.systemcatalog.state.LockTarget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the sessions that block a session waiting for tables, through a lock or a fence.
final class TableBlocking {
  private TableBlocking() {}

  /// Returns null if the session waits for no table, or only for the nodes to see a catalog change.
  static @Nullable Blocked of(SessionReport waiter, List<SessionReport> all) {
    LockReport.Wait queued = waiter.queued().locks().waiting();
    if (queued != null) {
      return QueueBlocking.of(waiter, queued, all);
    }
    TableWait wait = waiter.waiting().tables();
    // Without fences, publishing a change waits for no session.
    if (wait == null || !waiter.queued().mayMeetFences()) {
      return null;
    }
    long awaited = wait.tables().iterator().next();
    List<SessionReport> blockers = new ArrayList<>();
    for (long table : wait.tables()) {
      blockers.addAll(
          all.stream().filter(it -> it.pid() != waiter.pid() && holds(it, table, wait)).toList());
      all.stream()
          .filter(
              it -> it.pid() != waiter.pid() && isAhead(it, table, wait) && !blockers.contains(it))
          .forEachOrdered(blockers::add);
      if (!blockers.isEmpty()) {
        awaited = table; // as in PostgreSQL, a session waits for one lock at a time
        break;
      }
    }
    LockTarget table = new LockTarget.OnRelation(awaited);
    String mode = waiter.waiting().tableMode().text();
    if (wait.kind() != TableWait.Kind.PUBLISH) {
      return new Blocked(table, mode, wait.sinceMillis(), blockers, null, table, mode);
    }
    // Publishing blocks no one and waits for older transactions, as CREATE INDEX CONCURRENTLY does.
    return blockers.isEmpty()
        ? null
        : new Blocked(
            table,
            LockGraph.SHARE,
            wait.sinceMillis(),
            blockers,
            null,
            new LockTarget.OnVirtualTransaction(LockGraph.virtualId(blockers.getFirst())),
            LockGraph.SHARE);
  }

  /// Returns the blocker's statement that took the conflicting lock, or that is ahead in the queue
  /// for it.
  static String lockingStatement(SessionReport blocker, SessionReport waiter, LockTarget target) {
    LockReport.Wait queued = waiter.queued().locks().waiting();
    if (queued != null) {
      return QueueBlocking.lockingStatement(blocker, queued);
    }
    TableWait wait = waiter.waiting().tables();
    if (wait == null || !(target instanceof LockTarget.OnRelation(long table))) {
      return blocker.activity().query();
    }
    return blockingLocks(blocker, table, wait)
        .max(Comparator.comparing(SessionReport.TableLock::mode))
        .map(SessionReport.TableLock::statement)
        .orElse(blocker.activity().query());
  }

  private static boolean holds(SessionReport session, long table, TableWait wait) {
    return blockingLocks(session, table, wait).findAny().isPresent();
  }

  private static Stream<SessionReport.TableLock> blockingLocks(
      SessionReport session, long table, TableWait wait) {
    return session.holding().tables().stream()
        .filter(lock -> lock.table() == table)
        .filter(lock ->
            switch (wait.kind()) {
              case USE -> lock.mode() == LockMode.ACCESS_EXCLUSIVE;
              case FENCE -> true;
              case PUBLISH -> lock.catalogVersion() < wait.version();
            });
  }

  /// A fence already blocks other sessions while it waits for the table's current users.
  private static boolean isAhead(SessionReport session, long table, TableWait wait) {
    TableWait other = session.waiting().tables();
    return other != null
        && other.kind() == TableWait.Kind.FENCE
        && other.tables().contains(table)
        && switch (wait.kind()) {
          case USE -> true;
          case FENCE -> other.sinceMillis() < wait.sinceMillis();
          case PUBLISH -> false;
        };
  }
}
