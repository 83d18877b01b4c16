package io.massifdb.sqlengine.execution.retry;

import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.NewerLabels;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.monitor.SessionContention;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.txnlayer.DeadlockException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Runs a statement, and retries it for as long as the client cannot notice. If none of a
/// transaction's results have reached the client, a conflict is handled here: the buffered messages
/// are discarded, the transaction restarts and the statement runs again. That covers every
/// statement outside a block (its output is held until the commit) and the first statement of a
/// block.
public final class Attempts {
  static final int ATTEMPTS_MAX = 100;

  /// A retry keeps the session's advisory locks. A deadlock that runs through one of them therefore
  /// comes back each time, and only the client can end it.
  private static final int ATTEMPTS_UNDER_SESSION_LOCKS_MAX = 3;

  private final CatalogStore catalog;
  private final Metrics metrics;
  private final Clock clock;
  private final RandomSource random;
  private final ResultSink results;
  private final SessionTransaction transaction;
  private final Portals portals;
  private final Interruption interruption;
  private final Runnable commit;
  private final UnaryOperator<SqlException> visible;
  private Consumer<RuntimeException> retries = _ -> {};
  private final SessionContention contention;
  private final RetryUndo round;
  private final SessionUser user;

  /// The role of the current attempt, saved because a failed commit undoes SET LOCAL ROLE before
  /// its error is described.
  private String role = "";

  private boolean alone;
  private boolean conflict;

  /// How often the running statement has been retried by itself, without the rest of its round.
  private int repeats;

  /// @param commit commits the implicit transaction
  /// @param visible removes from an error what the user may not read
  public Attempts(
      CatalogStore catalog,
      ClusterBackends backends,
      Metrics metrics,
      Clock clock,
      RandomSource random,
      ResultSink results,
      SessionTransaction transaction,
      Portals portals,
      Interruption interruption,
      Runnable commit,
      UnaryOperator<SqlException> visible,
      RetryUndo round,
      SessionUser user) {
    this.catalog = catalog;
    this.metrics = metrics;
    this.clock = clock;
    this.random = random;
    this.results = results;
    this.transaction = transaction;
    this.portals = portals;
    this.interruption = interruption;
    this.commit = commit;
    this.visible = visible;
    this.round = round;
    this.user = user;
    this.contention =
        new SessionContention(
            backends.contention(), backends.tableWaits(), clock, transaction.shown());
    transaction.shown().activity().afterEachStatement(contention::statementEnded);
    transaction.shown().waits().watchTables(contention::waitsFor);
  }

  public interface Body {
    /// @param again whether this is a retry, in which case the syntax trees of the earlier attempt
    ///   must not be reused
    void run(boolean again);
  }

  /// The listener is told of each conflict after which the statement runs again.
  public void onRetry(Consumer<RuntimeException> listener) {
    retries = listener;
  }

  /// Records that the running statement met a conflict and is retried without the client's
  /// knowledge.
  public void retried(RuntimeException conflict) {
    retries.accept(conflict);
    contention.retried(conflict);
  }

  /// Whether the running statement is the whole of its transaction.
  public boolean isAlone() {
    return alone && !transaction.status().isNested();
  }

  /// @param single whether this statement is the whole implicit transaction, if there is no block;
  ///   it is then committed here
  public void run(boolean single, Body body) {
    withLabels(() -> repeat(single, body));
  }

  /// Runs work that reads or prints values of enums, with the [NewerLabels] of the transaction.
  public void withLabels(Runnable work) {
    ScopedValue.where(NewerLabels.CURRENT, transaction.schema().newerLabels()).run(work);
  }

  private void repeat(boolean single, Body body) {
    for (int attempt = 1; ; attempt++) {
      boolean inBlock = transaction.status().inBlock();
      boolean first = inBlock && transaction.canRestart();
      boolean mayRepeat = (single && !inBlock) || first;
      repeats = attempt - 1;
      if (tryOnce(attempt > 1, single, mayRepeat, body)) {
        return;
      }
      pause(attempt);
    }
  }

  /// Returns false if the attempt met a conflict, was undone and must be retried.
  private boolean tryOnce(boolean again, boolean single, boolean mayRepeat, Body body) {
    long mark = results.mark();
    long lasting = transaction.nesting().lastingEffects();
    role = user.current();
    boolean implicit = !transaction.status().inBlock();
    alone = single && implicit;
    if (mayRepeat) {
      results.hold();
    }
    try {
      body.run(again);
      if (alone && !transaction.status().inBlock()) {
        commit.run();
      }
      return true;
    } catch (RuntimeException e) {
      if (mayRepeat
          && lasting == transaction.nesting().lastingEffects()
          && deservesRetry(e)
          && interruption.reason() == null
          && results.rewind(mark)) {
        retried(e);
        undo(implicit);
        return false;
      }
      if (alone) {
        // If the commit failed, withdraw the statement's results unless the client has seen them.
        results.rewindResults(mark);
      }
      throw translated(e);
    } finally {
      results.release();
    }
  }

  private boolean deservesRetry(RuntimeException failure) {
    if (failure instanceof DeadlockException && transaction.locks().owner().hasSessionLocks()) {
      return repeats + round.undone() + 1 < ATTEMPTS_UNDER_SESSION_LOCKS_MAX;
    }
    return StatementErrors.isRetryable(failure) && repeats + 1 < ATTEMPTS_MAX;
  }

  private void undo(boolean implicit) {
    portals.rewind();
    if (implicit) {
      transaction.rollback();
    } else {
      transaction.restart();
    }
  }

  /// Commits the implicit transaction, and translates an error for the client.
  public void commitImplicit() {
    role = user.current();
    try {
      commit.run();
    } catch (RuntimeException e) {
      throw translated(e);
    }
  }

  /// Returns the error for the client.
  public RuntimeException translated(RuntimeException failure) {
    SqlException reason = interruption.reason();
    conflict = reason == null && deservesRetry(failure);
    if (reason != null) {
      return reason;
    }
    SqlException error =
        visible.apply(StatementErrors.sql(failure, catalog.latest(), EvaluationContext.NONE));
    if (conflict && round.isPossible()) {
      contention.retried(failure);
      return error;
    }
    if (StatementErrors.isRetryable(failure)) {
      transaction.releaseRows(); // before asking other nodes for the conflicting statement
    }
    return contention.failed(failure, error, this::rights);
  }

  private Rights rights() {
    return Rights.of(catalog.latest(), role, user.isTrusted(role));
  }

  /// Returns whether the last error was a conflict that a retry may overcome, and clears that flag.
  public boolean takeConflict() {
    boolean met = conflict;
    conflict = false;
    return met;
  }

  public void pause(int attempt) {
    metrics.restart();
    Backoff jittered =
        new Backoff(
            "transaction",
            n -> Duration.ofMillis(random.nextInt(Math.min(1 << Math.min(n, 6), 50)) + 1));
    try (var _ = transaction.shown().waits().during(WaitEvent.RETRY_BACKOFF)) {
      jittered.pause(clock, attempt);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SqlException(
          SqlState.ADMIN_SHUTDOWN, "terminating connection due to administrator command");
    }
    interruption.check();
  }
}
