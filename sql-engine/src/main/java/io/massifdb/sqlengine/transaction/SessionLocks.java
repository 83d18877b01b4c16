package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockOwner;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.expression.call.AdvisoryLocks;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlfrontend.tree.RoutineChange.Name;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A session's advisory locks. Each scope and each mode is counted separately, as in PostgreSQL.
public final class SessionLocks implements AdvisoryLocks {
  private final TransactionSchema schema;
  private final Nesting nesting;
  private final ShownTransaction shown;
  private final LockOwner owner;
  private final long databaseId;
  private final ResultSink results;

  /// How often the session has taken each of its own locks.
  private final Map<LockRequest, Integer> counts = new LinkedHashMap<>();

  public SessionLocks(
      LockOwner owner,
      TransactionSchema schema,
      Nesting nesting,
      ShownTransaction shown,
      long databaseId,
      ResultSink results) {
    this.results = results;
    this.schema = schema;
    this.nesting = nesting;
    this.shown = shown;
    this.owner = owner;
    this.databaseId = databaseId;
  }

  private LockRequest request(Name name, boolean shared) {
    return LockName.advisory(databaseId, name.pair(), name.value())
        .in(shared ? LockMode.SHARE : LockMode.EXCLUSIVE);
  }

  @Override
  public boolean lock(Name name, boolean shared, boolean session, boolean wait) {
    LockRequest request = request(name, shared);
    if (!(session
        ? lockForSession(request, wait)
        : owner.lock(List.of(request), schema.usableLease(), wait) == null)) {
      return false;
    }
    shown.locksAdvisory();
    if (nesting.isNested()) {
      // Start a new statement, since the routine's next expression may need what the previous
      // holder created.
      schema.statementBegins();
    }
    return true;
  }

  private boolean lockForSession(LockRequest request, boolean wait) {
    nesting.repetition().refuse(); // Later, the refusal would leave the lock held.
    if (!counts.containsKey(request)
        && !owner.lockForSession(request, schema.usableLease(), wait)) {
      return false;
    }
    noteLasting();
    counts.merge(request, 1, Integer::sum);
    return true;
  }

  /// Prevents a retry of the statement, which would take or release the session's lock twice.
  private void noteLasting() {
    nesting.neverRepeat();
  }

  @Override
  public boolean unlock(Name name, boolean shared) {
    LockRequest request = request(name, shared);
    if (!counts.containsKey(request)) {
      String mode = shared ? "ShareLock" : "ExclusiveLock";
      results.notice("WARNING", "01000", "you don't own a lock of type " + mode);
      return false;
    }
    noteLasting();
    if (counts.computeIfPresent(request, (_, count) -> count == 1 ? null : count - 1) == null) {
      owner.unlockForSession(List.of(request));
    }
    return true;
  }

  @Override
  public void unlockAll() {
    List<LockRequest> all = List.copyOf(counts.keySet());
    counts.clear();
    owner.unlockForSession(all);
  }
}
