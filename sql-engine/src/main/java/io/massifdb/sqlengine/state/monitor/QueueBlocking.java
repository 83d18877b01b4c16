package io.massifdb.sqlengine.state.monitor;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.state.AdvisoryKeys;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockReport;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.systemcatalog.state.LockTarget;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the sessions that block a session waiting in a lock queue.
final class QueueBlocking {
  private QueueBlocking() {}

  /// Returns null if the session waits in no lock queue.
  static @Nullable Blocked of(SessionReport waiter, List<SessionReport> all) {
    LockReport.Wait wait = waiter.queued().locks().waiting();
    if (wait == null) {
      return null;
    }
    LockRequest request = wait.request();
    List<SessionReport> others = Each.filter(all, it -> it.pid() != waiter.pid());
    List<SessionReport> blockers =
        wait.forOlderUsers()
            ? Each.filter(
                others,
                it ->
                    wait.others().contains(it.pid())
                        && it.activity().transactionStartedMicros() != null)
            : Stream.concat(
                    others.stream().filter(it -> holds(it, request)),
                    others.stream().filter(it -> !holds(it, request) && isAhead(it, wait)))
                .toList();
    LockTarget target = target(request.name());
    String mode = request.mode().text();
    // PostgreSQL has no lock for the other waits, and shows them as waits for a transaction.
    return blockers.isEmpty() || (isShown(request) && !wait.forOlderUsers())
        ? new Blocked(target, mode, wait.sinceMillis(), blockers, null, target, mode)
        : new Blocked(
            target,
            mode,
            wait.sinceMillis(),
            blockers,
            null,
            new LockTarget.OnVirtualTransaction(LockGraph.virtualId(blockers.getFirst())),
            LockGraph.SHARE);
  }

  static boolean isShown(LockRequest lock) {
    return lock.name().isAdvisory() || lock.name().kind() == LockName.Kind.OBJECT;
  }

  static LockTarget target(LockName name) {
    return name.isAdvisory()
        ? AdvisoryKeys.target(AdvisoryKeys.key(name))
        : new LockTarget.OnRelation(name.kind() == LockName.Kind.NAME ? name.scope() : name.id());
  }

  /// Returns the blocker's statement that took the conflicting lock, or that is ahead in the queue
  /// for it.
  static String lockingStatement(SessionReport blocker, SessionReport waiter) {
    LockReport.Wait wait = requireNonNull(waiter.queued().locks().waiting());
    LockRequest request = wait.request();
    if (request.name().isAdvisory()) {
      return holds(blocker, request)
          ? blocker.queued().advisoryStatement()
          : blocker.activity().query();
    }
    return blocker.holding().tables().stream()
        .filter(it ->
            it.table() == request.name().id() && (wait.forOlderUsers() || holds(blocker, request)))
        .max(Comparator.comparing(SessionReport.TableLock::mode))
        .map(SessionReport.TableLock::statement)
        .orElse(blocker.activity().query());
  }

  private static boolean holds(SessionReport session, LockRequest request) {
    return Each.any(session.queued().locks().held(), request::conflictsWith);
  }

  private static boolean isAhead(SessionReport session, LockReport.Wait wait) {
    LockReport.Wait other = session.queued().locks().waiting();
    return other != null
        && wait.others().contains(session.pid())
        && other.request().conflictsWith(wait.request());
  }
}
