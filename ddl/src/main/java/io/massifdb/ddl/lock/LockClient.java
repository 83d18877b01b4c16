package io.massifdb.ddl.lock;

import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The session or job behind a [LockOwner].

public interface LockClient {
  /// Called now and then during a wait; throws to end it.
  void checkCancelled();

  /// The longest wait for one lock; zero for no limit.
  default Duration lockTimeout() {
    return Duration.ZERO;
  }

  /// The transaction in whose name it may wait for rows. Called by any thread.
  default @Nullable TransactionId transaction() {
    return null;
  }

  /// It is about to wait for a lock. The scope is closed when the wait ends.
  default Work.Scope waitsFor(LockRequest request) {
    return () -> {};
  }

  /// Its advisory locks may go to others. Called by any thread; must not block.
  default void lostLocks() {}
}
