package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.lock.LockClient;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.session.StatementLifecycle;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A session as its locks see it.
public final class SessionLockClient implements LockClient {
  private final SessionTransaction transaction;
  private Runnable cancelled = () -> {};
  private volatile Runnable terminate = () -> {};
  private Function<LockRequest, Work.Scope> waits = _ -> () -> {};
  private long databaseId;

  SessionLockClient(SessionTransaction transaction) {
    this.transaction = transaction;
  }

  /// The session's other parts are built after its transaction.
  public void connect(
      SessionContext session, SqlServices services, int processId, StatementLifecycle lifecycle) {
    databaseId = session.databaseId();
    cancelled = session.interruption()::check;
    terminate =
        () -> {
          var _ = services.backends().local().terminate(processId);
        };
    waits =
        request -> {
          Work.Scope active = lifecycle.showWait();
          Work.Scope shown = transaction.shown().waitsFor(request, services.clock());
          return () -> {
            shown.close();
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
    return transaction.lockTimeout();
  }

  @Override
  public @Nullable TransactionId transaction() {
    return transaction.shown().transactionId();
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
