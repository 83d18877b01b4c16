package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.lock.LockClient;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.state.settings.Interruption;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Adapts a session to the [LockClient] interface.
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
          Work.Scope shown = transaction.shown().waitsFor(request, clock);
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
