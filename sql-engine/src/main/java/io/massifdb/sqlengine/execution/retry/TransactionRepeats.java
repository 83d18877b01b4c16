package io.massifdb.sqlengine.execution.retry;

import io.massifdb.execution.memory.SessionMemory;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Key;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.settings.Derived;
import io.massifdb.sqlengine.transaction.DrawnValues;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.txnlayer.DeadlockException;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.TransactionException;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides whether a transaction may run again after a conflict, and returns the session to the
/// state in which it began (R19). The connection then serves the client's messages again, and
/// compares the results.
public final class TransactionRepeats {
  private static final int ATTEMPTS_MAX = 100;

  /// A repeat keeps the session's advisory locks. A deadlock that runs through one of them
  /// therefore comes back each time, and only the client can end it.
  private static final int ATTEMPTS_UNDER_SESSION_LOCKS_MAX = 3;

  private static final long NOWHERE = Long.MAX_VALUE;

  private final ResultSink results;
  private final SessionTransaction transaction;
  private final DrawnValues drawn;
  private final Portals portals;
  private final StatementUndo statements;
  private final SessionMemory memory;
  private final BooleanSupplier mayReplaceToken;
  private final Derived<Boolean> isEnabled;
  private long keptBytes;
  private int repeats;

  /// The modes of a block that was open before the first kept message; null if none was.
  private Utility.@Nullable TransactionModes openBlock;

  /// Whether the open transaction, if there is one, has done no more than begin.
  private boolean isFresh = true;

  /// The writer's mark before the first statement that may have read or locked something.
  private long workFrom = NOWHERE;

  private boolean hasSeenWork;
  private boolean isPreparing;

  /// The setting `repeat_transactions` at the last statement, since a failed commit resets it.
  private boolean isWanted;

  /// @param memory counts the kept messages against the node's memory for queries
  /// @param mayReplaceToken whether all nodes know that a token's transaction may be repeated
  public TransactionRepeats(
      ResultSink results,
      SessionTransaction transaction,
      Portals portals,
      Map<String, PreparedStatement> statements,
      SessionMemory memory,
      BooleanSupplier mayReplaceToken) {
    this.results = results;
    this.transaction = transaction;
    this.drawn = transaction.drawn();
    this.portals = portals;
    this.statements = new StatementUndo(statements);
    this.memory = memory;
    this.isEnabled = Derived.isOn(transaction.settings(), "repeat_transactions");
    this.mayReplaceToken = mayReplaceToken;
    portals.onUseOfHeld(drawn::preventRepeat);
    transaction.status().onEnd(_ -> isFresh = true);
  }

  // ---- following the transaction

  /// Returns whether a repeat must start at the round that begins. Besides the first round of a
  /// transaction, that is the one after a round such as `COMMIT AND CHAIN`.
  public boolean beginRound() {
    boolean isIdle = transaction.status().isIdle();
    if (!isIdle && (results.sent().isComplete() || !isFresh || !isUnusedBlock())) {
      return false;
    }
    openBlock = isIdle ? null : transaction.characteristics().modes();
    repeats = 0;
    isPreparing = false;
    workFrom = NOWHERE;
    hasSeenWork = false;
    statements.mark();
    transaction.settings().mark();
    portals.mark();
    drawn.clear();
    transaction.anchors().transactionBegins();
    return true;
  }

  private boolean isUnusedBlock() {
    return transaction.status().protocolStatus() == 'T'
        && transaction.schema().isUntouched()
        && portals.hasOnlyHeldOrUnnamed();
  }

  public boolean mayKeep(long bytes) {
    try {
      memory.reserve(bytes - keptBytes);
      keptBytes = bytes;
      return true;
    } catch (SqlException _) {
      return false;
    }
  }

  public void aboutToRun(Statement statement) {
    isFresh &= statement instanceof Utility.Begin;
    isPreparing |= statement instanceof Utility.PrepareTransaction;
    switch (statement) {
      case Utility.Begin _, Utility.SetTransaction _, Utility.SetVariable _, Utility.Show _ -> {}
      case Utility.Prepare it -> aboutToReplace(it.name());
      case Utility.Deallocate it -> aboutToReplace(it.name());
      default -> {
        if (!isUndoneByRollback(statement)) {
          drawn.preventRepeat();
        }
        aboutToRunPlan();
      }
    }
  }

  /// What commits or has another lasting effect while it runs says so itself.
  private static boolean isUndoneByRollback(Statement statement) {
    return switch (statement) {
      case Utility.Rollback _, Utility.FinishPrepared _, JobStatement _ -> false;
      case Statement.Planned _, Ddl _, Utility.TransactionControl _ -> true;
      case Utility.SetConstraints _, Utility.LockTable _, Utility.Reset _ -> true;
      case Utility.Call _, Utility.Do _, Utility.Execute _, Utility.Explain _ -> true;
      case Utility.DeclareCursor _, Utility.Fetch _, Utility.CloseCursor _ -> true;
      case Utility.Listen _, Utility.Unlisten _, Utility.Notify _ -> true;
      case Utility.Copy _, Utility.CreateTableAsExecute _, Utility.AlterLargeObject _ -> true;
      case Utility.Analyze _, Utility.CheckTable _ -> true;
      case Utility _ -> false;
    };
  }

  /// Called before each statement, also one that runs without being parsed.
  public void statementBegins() {
    isWanted = isEnabled.get();
    drawn.statementBegins();
  }

  /// Like [#aboutToRun], for a query or DML statement that is not parsed.
  public void aboutToRunPlan() {
    isFresh = false;
    workFrom = Math.min(workFrom, results.mark());
  }

  /// @param name of a prepared statement; null for all
  public void aboutToReplace(@Nullable String name) {
    if (results.sent().isComplete()) {
      statements.aboutToReplace(name);
    }
  }

  /// Whether the client has had a result of a statement that may have read or locked something.
  public boolean hasSeenWork() {
    hasSeenWork |= workFrom != NOWHERE && !results.canRewind(workFrom);
    return hasSeenWork;
  }

  /// Counts the attempts of a statement from zero, in a session that has no rounds.
  void forgetRepeatsIfUnrecorded() {
    if (!results.sent().isComplete()) {
      repeats = 0;
    }
  }

  /// Whether the client has sent PREPARE TRANSACTION. Its manager may wait for that answer before
  /// it decides another transaction, for which a repeat must therefore not wait long.
  public boolean isPreparing() {
    return isPreparing;
  }

  // ---- deciding

  /// Whether another attempt may overcome the failure.
  boolean deserveAnother(RuntimeException failure) {
    boolean comesBack =
        failure instanceof DeadlockException && transaction.locks().owner().hasSessionLocks();
    return StatementErrors.isRetryable(failure)
        && repeats + 1 < (comesBack ? ATTEMPTS_UNDER_SESSION_LOCKS_MAX : ATTEMPTS_MAX);
  }

  /// Whether the client's messages may be served again after the failure.
  boolean areAllowedAfter(RuntimeException failure) {
    if (!deserveAnother(failure) || !drawn.allowRepeat()) {
      return false;
    }
    if (!hasSeenWork()) {
      return true;
    }
    // At READ COMMITTED a deadlock is the application's own, and is reported as in PostgreSQL.
    if (!isWanted
        || (failure instanceof DeadlockException
            && transaction.characteristics().isolation() == IsolationLevel.READ_COMMITTED)) {
      return false;
    }
    boolean hidesLossOfLocks =
        keepsLocks(failure) ? transaction.wouldLoseRowLocks() : transaction.hasExplicitLocks();
    return !hidesLossOfLocks
        && (!isPreparing || keepsLocks(failure))
        && (!transaction.kv().hasShownToken() || mayReplaceToken.getAsBoolean());
  }

  /// After any other failure, the transaction may have been without its locks for a while.
  private static boolean keepsLocks(RuntimeException failure) {
    return !(failure instanceof TransactionException it)
        || it.origin() == TransactionException.Origin.CHANGE;
  }

  // ---- undoing

  /// Ends the attempt of a statement that is its whole transaction. Returns whether the next
  /// attempt has its row locks, and so should not pause.
  ///
  /// @param lost the row whose change was the conflict, if it is known
  boolean undoAttempt(RuntimeException failure, @Nullable Key lost) {
    repeats++;
    return transaction.undo(keepsLocks(failure), hasSeenWork(), lost);
  }

  /// Returns the prepared statements and portals to their state before the transaction. The result
  /// brings the statements back, for a repeat that fails.
  public Runnable undoStatements() {
    portals.closeSinceMark();
    return statements.undo();
  }

  /// Makes the session ready for the first kept message.
  public void rewind() {
    workFrom = NOWHERE;
    drawn.rewind();
    transaction.settings().undoToMark();
    transaction.anchors().transactionRepeats();
    Utility.TransactionModes modes = openBlock;
    if (modes != null) {
      transaction.status().beginBlock(modes);
    }
  }

  int repeats() {
    return repeats;
  }
}
