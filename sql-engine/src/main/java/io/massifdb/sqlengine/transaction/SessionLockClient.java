package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqllocks.lock.LockClient;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.lock.LockRequest;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Adapts a session to the [LockClient] interface, and holds the owner of its locks.
public final class SessionLockClient implements LockClient {
  private final KvTransaction kv;
  private final ShownTransaction shown;
  private final LockOwner owner;
  private Runnable cancelled = () -> {};
  private volatile Runnable terminate = () -> {};
  private Function<LockRequest, Work.Scope> waits = _ -> () -> {};
  private long databaseId;

  SessionLockClient(CatalogStore store, KvTransaction kv, ShownTransaction shown) {
    this.kv = kv;
    this.shown = shown;
    this.owner = store.locks().ownerFor(shown.pid(), this);
    shown.showLocksOf(owner);
  }

  LockOwner owner() {
    return owner;
  }

  /// The session's other parts are built after its transaction.
  public void connect(
      long database,
      Interruption interruption,
      Runnable endSession,
      Supplier<Work.Scope> showWait,
      Clock clock) {
    databaseId = database;
    cancelled = interruption::check;
    terminate = endSession;
    waits =
        request -> {
          Work.Scope active = showWait.get();
          Work.Scope reported = shown.waitsFor(request, clock);
          return () -> {
            reported.close();
            active.close();
          };
        };
  }

  long databaseId() {
    return databaseId;
  }

  @Override
  public void checkCancelled() {
    cancelled.run();
  }

  @Override
  public Duration lockTimeout() {
    return kv.lockTimeout();
  }

  @Override
  public @Nullable TransactionId transaction() {
    return shown.transactionId();
  }

  @Override
  public Work.Scope waitsFor(LockRequest request) {
    return waits.apply(request);
  }

  @Override
  public void lostLocks() {
    terminate.run();
  }
}
