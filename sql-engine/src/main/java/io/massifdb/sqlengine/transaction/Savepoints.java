package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.txnlayer.Savepoint;
import java.util.ArrayList;
import java.util.List;

/// The savepoints of a session's transaction. Each records how far every part of the transaction
/// had come, so that a rollback can return all of them to that point.
public final class Savepoints {
  private final SessionTransaction transaction;
  private final SessionSettings settings;
  private final List<NamedSavepoint> savepoints = new ArrayList<>();

  private record NamedSavepoint(
      String name,
      Savepoint at,
      TransactionSchema.Mark schema,
      int locks,
      int notifications,
      int audited,
      Runnable deferred,
      Runnable rowMoves,
      Runnable settings) {}

  Savepoints(SessionTransaction transaction, SessionSettings settings) {
    this.transaction = transaction;
    this.settings = settings;
  }

  public boolean isEmpty() {
    return savepoints.isEmpty();
  }

  public void create(String name) {
    push(name);
    transaction.markSeenByClient();
  }

  private void push(String name) {
    savepoints.add(
        new NamedSavepoint(
            name,
            transaction.open().savepoint(),
            transaction.schema().mark(),
            transaction.locks().owner().mark(),
            transaction.notifications().mark(),
            transaction.audit().mark(),
            transaction.deferredReferences().restorer(),
            transaction.rowMoves().restorer(),
            settings.restorer()));
  }

  public void release(String name) {
    int at = find(name);
    transaction.open().release(savepoints.get(at).at());
    savepoints.subList(at, savepoints.size()).clear();
  }

  public void rollbackTo(String name) {
    restore(name);
    transaction.resumeBlock();
  }

  private void restore(String name) {
    int at = find(name);
    NamedSavepoint savepoint = savepoints.get(at);
    transaction.open().clearCancel();
    transaction.open().rollbackTo(savepoint.at());
    transaction.schema().rollBackTo(savepoint.schema());
    transaction.locks().releaseTo(savepoint.locks());
    transaction.notifications().rollbackTo(savepoint.notifications());
    transaction.audit().rolledBackTo(savepoint.audited());
    savepoint.deferred().run();
    savepoint.rowMoves().run();
    savepoint.settings().run();
    transaction.characteristics().rolledBack();
    savepoints.subList(at + 1, savepoints.size()).clear();
  }

  private int find(String name) {
    for (int i = savepoints.size() - 1; i >= 0; i--) {
      if (savepoints.get(i).name().equals(name)) {
        return i;
      }
    }
    throw new SqlException(
        SqlState.INVALID_SAVEPOINT_SPECIFICATION, "savepoint \"" + name + "\" does not exist");
  }

  /// Returns an action that undoes what a statement's routines queued for the commit, for a restart
  /// of the statement.
  public Runnable statementRestorer() {
    Runnable deferred = transaction.deferredReferences().restorer();
    Runnable moves = transaction.rowMoves().restorer();
    int requests = transaction.notifications().mark();
    return () -> {
      deferred.run();
      moves.run();
      transaction.notifications().rollbackTo(requests);
    };
  }

  /// Whether this transaction created or truncated the table, no statement has used it since, and
  /// any rollback of the next statement would also undo the creation or truncation.
  public boolean isPrivateAndUnused(TableLayout table) {
    return transaction
        .schema()
        .isPrivateAndUnused(table, savepoints.isEmpty() ? null : savepoints.getLast().schema());
  }

  /// Creates a savepoint that the client does not know of, so it prevents no retry.
  public void beginSubtransaction() {
    push("");
  }

  public void endSubtransaction(boolean keep) {
    try {
      if (!keep) {
        restore("");
      }
    } finally {
      release("");
    }
  }

  /// Releases the locks that a rollback to the newest savepoint would release.
  void unlockSinceNewest() {
    transaction.open().unlockSince(savepoints.getLast().at().step());
    transaction.locks().releaseTo(savepoints.getLast().locks());
  }

  void clear() {
    savepoints.clear();
  }
}
