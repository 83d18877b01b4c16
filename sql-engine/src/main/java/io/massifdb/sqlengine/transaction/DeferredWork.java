package io.massifdb.sqlengine.transaction;

import io.massifdb.execution.access.RowMoves;
import io.massifdb.sqlengine.state.notification.NotificationRequests;

/// What the statements of a transaction leave for later statements and for the commit.
public record DeferredWork(
    DeferredReferences references, RowMoves rowMoves, NotificationRequests notifications) {
  /// Returns the action that takes back what is added from now on, for a rollback to a savepoint or
  /// a restart of the statement.
  public Runnable restorer() {
    Runnable checks = references.restorer();
    Runnable moves = rowMoves.restorer();
    int requests = notifications.mark();
    return () -> {
      checks.run();
      moves.run();
      notifications.rollbackTo(requests);
    };
  }

  void forgetAttempt() {
    references.clear();
    notifications.clear();
  }
}
