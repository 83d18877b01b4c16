package io.massifdb.sqlengine.statement.lifecycle;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.execution.retry.TransactionRepeats;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.activity.ShownActivity;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.state.settings.Timeouts;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.TransactionTokens;
import io.massifdb.sqlengine.transaction.sequence.SessionSequences;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Wraps every statement with timeouts, cancellation, retries, listeners and activity reporting.
public final class StatementLifecycle {
  private final SessionSequences sequences;
  private final CatalogStore catalog;
  private final Clock clock;
  private final StatementWatch watch;
  private final ResultSink results;
  private final SessionTransaction transaction;
  private final Interruption interruption;
  private final Attempts attempts;
  private final ShownActivity activity;
  private final Timeouts timeouts;
  private final TransactionTokens tokens;
  private final TransactionRepeats repeats;

  /// The number of the statement whose conflict is being repeated, or -1.
  private long repeatsUntil = -1;

  /// The text that is being planned ahead of its run.
  private @Nullable String preparing;

  public StatementLifecycle(
      SessionSequences sequences,
      CatalogStore catalog,
      Clock clock,
      ResultSink results,
      SessionTransaction transaction,
      Interruption interruption,
      Attempts attempts,
      ShownActivity activity,
      Timeouts timeouts,
      TransactionTokens tokens,
      TransactionRepeats repeats,
      StatementWatch watch) {
    this.watch = watch;
    this.sequences = sequences;
    this.catalog = catalog;
    this.clock = clock;
    this.results = results;
    this.transaction = transaction;
    this.interruption = interruption;
    this.attempts = attempts;
    this.activity = activity;
    this.timeouts = timeouts;
    this.tokens = tokens;
    this.repeats = repeats;
  }

  /// Refuses a statement that a failed transaction does not allow.
  public void admit(Statement statement) {
    repeats.aboutToRun(statement);
    if (!transaction.status().isFailed()) {
      return;
    }
    switch (statement) {
      case Utility.Rollback _,
          Utility.Commit _,
          Utility.PrepareTransaction _,
          Utility.RollbackTo _ -> {}
      default ->
          throw new SqlException(
              SqlState.IN_FAILED_SQL_TRANSACTION,
              "current transaction is aborted, commands ignored until end of transaction block");
    }
  }

  /// Like [#admit], for a query or DML statement that is known by its shape.
  public void admitShape() {
    repeats.aboutToRunPlan();
  }

  public void textArrives(String text) {
    watch.textArrives(text);
  }

  public void parsedNotices(ParsedStatement statement) {
    statement.notices().forEach(text -> results.notice("NOTICE", "42622", text));
  }

  // ---- repeats of the transaction

  public void roundBegins() {
    repeatsUntil = -1;
    timeouts.repeatEnds();
    interruption.forgetPending();
  }

  /// The statements up to the last one, which has met a conflict, run again under its timeout.
  public void repeatBegins() {
    repeatsUntil = Math.max(repeatsUntil, transaction.drawn().statement());
    timeouts.repeatBegins();
    interruption.setRepeating(true);
    watch.repeatBegins();
  }

  /// Ends the repeat with the error unless it catches up within a second.
  ///
  /// @param fromNow false to count from the start of the statement that has met the conflict
  public void limitCatchingUp(SqlException error, boolean fromNow) {
    timeouts.limitCatchingUp(error, fromNow ? clock.monotonicNanos() : timeouts.statementNanos());
  }

  /// @param error what the client gets; null if the repeat has caught up
  public void repeatEnds(@Nullable SqlException error) {
    interruption.setRepeating(false);
    timeouts.caughtUp();
    watch.repeatEnds(error);
    if (error != null) {
      roundBegins();
    }
  }

  // ---- statements

  /// Runs a statement. One that is its whole transaction runs again after a conflict.
  ///
  /// @param alone whether the statement is the whole implicit transaction, which is then committed
  ///   here
  public void attempt(String sql, boolean alone, Attempts.Body body) {
    attempt(sql, alone, false, body);
  }

  /// @param continues whether it fetches more rows from a portal that has run before
  public void attempt(String sql, boolean alone, boolean continues, Attempts.Body body) {
    begin(sql, continues);
    Clock.Timer timeout = startTimeout();
    boolean failed = true;
    try {
      attempts.run(alone, body);
      failed = false;
      transaction.audit().statementSucceeded();
      tokens.report();
      if (transaction.status().inBlock()) {
        var _ = transaction.beganMicros(clock.wallMillis() * 1000);
      }
    } catch (RuntimeException | Error e) {
      watch.end(e);
      throw e;
    } finally {
      watch.end(null);
      timeout.cancel();
      sequences.statementEnded(!failed);
      transaction.anchors().statementEnded();
      interruption.end();
      activity.becomeIdle(transaction.status().protocolStatus());
      if (transaction.status().isIdle()) {
        timeouts.transactionEnded();
      }
    }
  }

  /// Runs a command that has no timeout and is never run again, such as a change stream.
  public void runUntimed(String text, Runnable command) {
    transaction.drawn().preventRepeat();
    begin(text, false);
    try {
      command.run();
      transaction.audit().statementSucceeded();
    } catch (RuntimeException e) {
      throw fail(e);
    } catch (Error e) {
      watch.end(e);
      throw e;
    } finally {
      watch.end(null);
      interruption.end();
      activity.becomeIdle(transaction.status().protocolStatus());
    }
  }

  /// Commits the implicit transaction as a part of the running statement.
  public void commitInStatement() {
    attempts.commit();
  }

  /// Commits the implicit transaction, accounting it as the remainder of the last statement.
  public void commitImplicit() {
    if (!transaction.status().isImplicit() || watch.isRunning()) {
      attempts.commitImplicit();
      return;
    }
    activity.resumes();
    watch.begin(watch.statement().sql(), true, clock.monotonicNanos());
    try {
      attempts.commitImplicit();
    } catch (RuntimeException | Error e) {
      watch.end(e);
      throw e;
    } finally {
      activity.becomeIdle(transaction.status().protocolStatus());
    }
    watch.end(null);
  }

  /// Runs parsing or planning outside a running statement, subject to cancel requests and timeouts.
  public <T extends @Nullable Object> T stoppable(String sql, Supplier<T> step) {
    transaction.audit().statementBegins(sql);
    transaction.schema().statementBegins();
    transaction.kv().clearCancel();
    interruption.begin(sql);
    Clock.Timer timeout = startTimeout();
    long started = clock.monotonicNanos();
    preparing = sql;
    try {
      return step.get();
    } catch (RuntimeException e) {
      SqlException reason = interruption.reason();
      RuntimeException error =
          reason == null
              ? StatementErrors.sql(e, catalog.latest(), EvaluationContext.NONE)
              : reason;
      if (!watch.isRunning()) {
        if (StatementErrors.isRetryable(e)) {
          timeouts.statementBegins(started);
          error = attempts.translatedBetweenStatements(e);
        }
        watch.begin(sql, false, started);
        watch.end(error);
      }
      throw error;
    } finally {
      preparing = null;
      timeout.cancel();
      interruption.end();
    }
  }

  /// Begins a statement that spans several messages, until [#end].
  public void begin(String sql) {
    begin(sql, false);
  }

  private void begin(String sql, boolean remainder) {
    transaction.audit().statementBegins(sql);
    transaction.schema().statementBegins();
    transaction.kv().clearCancel();
    interruption.begin(sql);
    activity.begins(sql);
    long now = clock.monotonicNanos();
    if (!remainder) {
      repeats.statementBegins();
      if (transaction.drawn().statement() > repeatsUntil) {
        timeouts.repeatEnds();
      }
    }
    timeouts.statementBegins(now);
    if (transaction.status().isIdle()) {
      timeouts.transactionBegins(now);
      transaction.settings().followPostgresVersion();
    }
    watch.begin(sql, remainder, now);
  }

  /// Ends the running statement, if there is one.
  ///
  /// @param failure the error as the client sees it; null for success
  public void end(@Nullable Throwable failure) {
    watch.end(failure);
  }

  /// Ends the running statement, and returns the error for the client.
  private RuntimeException fail(RuntimeException failure) {
    try {
      RuntimeException error = attempts.translated(failure);
      watch.end(error);
      return error;
    } finally {
      watch.end(failure); // in case the translation threw
    }
  }

  /// Shows a statement as active while its preparation waits for a lock.
  public Work.Scope showWait() {
    String sql = preparing;
    if (sql == null || watch.isRunning()) {
      return () -> {};
    }
    activity.begins(sql);
    return () -> activity.becomeIdle(transaction.status().protocolStatus());
  }

  public boolean isRunning() {
    return watch.isRunning();
  }

  public void hasShape(String text) {
    watch.statement().hasShape(text);
  }

  /// Stops the running statement at its timeout, unless the caller cancels the timer.
  public Clock.Timer startTimeout() {
    return interruption.stopAfter(timeouts.statement(clock.monotonicNanos()));
  }
}
