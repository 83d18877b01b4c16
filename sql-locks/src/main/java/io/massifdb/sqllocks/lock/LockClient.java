package io.massifdb.sqllocks.lock;

import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The session or job behind a [LockOwner].

public interface LockClient {
  /// Is polled during a wait, and throws to end it.
  void checkCancelled();

  /// The longest wait for one lock; zero for no limit.
  default Duration lockTimeout() {
    return Duration.ZERO;
  }

  /// Returns the transaction under whose id the client waits for row locks. Any thread may call it.
  default @Nullable TransactionId transaction() {
    return null;
  }

  /// Called before a wait for a lock. The scope is closed when the wait ends.
  default Work.Scope waitsFor(LockRequest request) {
    return () -> {};
  }

  /// Reports that other sessions may get the client's advisory locks. Any thread may call it; it
  /// must not block.
  default void lostLocks() {}
}
