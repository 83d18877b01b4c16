package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.call.AdvisoryLocks;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlfrontend.tree.RoutineChange.Name;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A session's advisory locks. Each scope and each mode is counted separately, as in PostgreSQL.
public final class SessionLocks implements AdvisoryLocks {
  private final TransactionSchema schema;
  private final Nesting nesting;
  private final DrawnValues drawn;
  private final ShownTransaction shown;
  private final LockOwner owner;
  private final long databaseId;
  private final ResultSink results;

  /// How often the session has taken each of its own locks.
  private final Map<LockRequest, Integer> counts = new LinkedHashMap<>();

  /// A call on a lock of the session, which a repeat of the transaction must not make again.
  private record Call(String function, @Nullable LockRequest request) {}

  public SessionLocks(
      LockOwner owner,
      TransactionSchema schema,
      Nesting nesting,
      DrawnValues drawn,
      ShownTransaction shown,
      long databaseId,
      ResultSink results) {
    this.results = results;
    this.schema = schema;
    this.nesting = nesting;
    this.drawn = drawn;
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
    return once(
        new Call("lock", request),
        () -> {
          if (!counts.containsKey(request)
              && !owner.lockForSession(request, schema.usableLease(), wait)) {
            return false;
          }
          counts.merge(request, 1, Integer::sum);
          return true;
        });
  }

  /// @param effect returns whether it has changed anything
  private boolean once(Call call, BooleanSupplier effect) {
    boolean changed = drawn.once(call, () -> effect.getAsBoolean() ? 1 : 0) == 1;
    if (changed) {
      nesting.noteLasting(); // a retry of the statement would take or release the lock twice
    }
    return changed;
  }

  @Override
  public boolean unlock(Name name, boolean shared) {
    LockRequest request = request(name, shared);
    boolean wasHeld = once(new Call("unlock", request), () -> release(request));
    if (!wasHeld) {
      String mode = shared ? "ShareLock" : "ExclusiveLock";
      results.notice("WARNING", "01000", "you don't own a lock of type " + mode);
    }
    return wasHeld;
  }

  private boolean release(LockRequest request) {
    if (!counts.containsKey(request)) {
      return false;
    }
    nesting.repetition().refuse();
    if (counts.computeIfPresent(request, (_, count) -> count == 1 ? null : count - 1) == null) {
      owner.unlockForSession(List.of(request));
    }
    return true;
  }

  @Override
  public void unlockAll() {
    var _ =
        drawn.once(
            new Call("unlock all", null),
            () -> {
              close();
              return 0;
            });
  }

  /// Releases all locks of the session.
  public void close() {
    List<LockRequest> all = List.copyOf(counts.keySet());
    counts.clear();
    owner.unlockForSession(all);
  }
}
