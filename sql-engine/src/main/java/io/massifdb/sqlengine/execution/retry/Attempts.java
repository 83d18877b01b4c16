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
import io.massifdb.pgwire.SentOutput;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.contention.ConflictDetail;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.monitor.SessionContention;
import io.massifdb.sqlengine.state.settings.Interruption;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.txnlayer.DeadlockException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Runs a statement, and decides what becomes of a conflict. A statement that is its whole
/// transaction holds its output until the commit, and so can simply run again. For any other, the
/// conflict goes up to the connection, which repeats the transaction (R19).
public final class Attempts {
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
  private final TransactionRepeats repeats;
  private final SessionUser user;

  /// The role of the current attempt, saved because a failed commit undoes SET LOCAL ROLE before
  /// its error is described.
  private String role = "";

  private boolean alone;

  /// The last failure, if the connection may repeat the transaction for it.
  private @Nullable Conflict undecided;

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
      TransactionRepeats repeats,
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
    this.repeats = repeats;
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
    contention.retried(contention.incident(conflict));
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
    repeats.forgetRepeatsIfUnrecorded();
    for (boolean again = false; !tryOnce(again, single, body); again = true) {
      interruption.check();
    }
  }

  /// Returns false if the attempt met a conflict, was undone and must be retried.
  private boolean tryOnce(boolean again, boolean single, Body body) {
    long mark = results.mark();
    long sends = results.sent().sends();
    long lasting = transaction.nesting().lastingEffects();
    role = user.current();
    boolean inBlock = transaction.status().inBlock();
    alone = single && !inBlock;
    Runnable redraw = alone ? transaction.drawn().restorer() : () -> {};
    // While its rows are held back, the first statement of a block can take a new snapshot too.
    if (alone || (inBlock && transaction.schema().isUntouched())) {
      results.hold();
    }
    try {
      body.run(again);
      if (alone && !transaction.status().inBlock()) {
        commit.run();
      }
      return true;
    } catch (RuntimeException e) {
      if (alone
          && lasting == transaction.nesting().lastingEffects()
          && repeats.deserveAnother(e)
          && interruption.reason() == null
          && !hasSentNotices(sends)
          && results.rewind(mark)) {
        retries.accept(e);
        Conflict conflict = new Conflict(e, sql(e), contention.incident(e), role);
        overcame(conflict);
        portals.rewind();
        redraw.run();
        undo(conflict);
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

  /// Only the connection's repeat knows which notices the client must not get for a second time.
  private boolean hasSentNotices(long sendsBefore) {
    SentOutput sent = results.sent();
    return sent.isWithheld() || (sent.isComplete() && sent.sends() != sendsBefore);
  }

  /// Commits the implicit transaction within [#run].
  public void commit() {
    commit.run();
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
    undecided = null;
    SqlException reason = interruption.reason();
    if (reason != null) {
      return reason;
    }
    Conflict conflict = new Conflict(failure, sql(failure), contention.incident(failure), role);
    if (repeats.areAllowedAfter(failure)) {
      undecided = conflict;
      return conflict.error();
    }
    if (StatementErrors.isRetryable(failure)) {
      transaction.releaseRows(); // before asking other nodes for the conflicting statement
    }
    return described(conflict);
  }

  /// Like [#translated], for a failure while no statement runs.
  public RuntimeException translatedBetweenStatements(RuntimeException failure) {
    role = user.current();
    return translated(failure);
  }

  private SqlException sql(RuntimeException failure) {
    return visible.apply(StatementErrors.sql(failure, catalog.latest(), EvaluationContext.NONE));
  }

  private SqlException described(Conflict conflict) {
    String name = conflict.role();
    return contention.failed(
        conflict.failure(),
        conflict.incident(),
        conflict.error(),
        () -> Rights.of(catalog.latest(), name, user.isTrusted(name)));
  }

  // ---- repeats

  /// Whether the error is a conflict for which the connection may repeat the transaction.
  @SuppressWarnings("ReferenceEquality") // another error may have taken its place on the way
  public boolean isUndecided(@Nullable Throwable error) {
    return undecided != null && undecided.error() == error;
  }

  /// Returns the conflict of [#isUndecided].
  public Conflict takeConflict() {
    Conflict taken = Objects.requireNonNull(undecided);
    undecided = null;
    return taken;
  }

  /// Ends the attempt that has met the conflict, and waits until the next one should begin.
  public void undo(Conflict conflict) {
    metrics.restart();
    if (!repeats.undoAttempt(conflict.failure(), conflict.row())) {
      pause(repeats.repeats());
    }
  }

  /// Records a conflict of which the client does not hear.
  public void overcame(Conflict conflict) {
    contention.retried(conflict.incident());
  }

  /// Records that the repeat after a conflict has failed, and returns the error for the client.
  ///
  /// @param stopped the cancellation or timeout that has ended the repeat, if one has
  /// @param statement the last one that the repeat has run
  public SqlException lost(Conflict conflict, @Nullable SqlException stopped, String statement) {
    metrics.failedRestart();
    SqlException error = described(conflict);
    if (stopped != null) {
      return stopped;
    }
    // The repeat of a deadlock's victim mostly ends because it has waited for too long.
    return conflict.failure() instanceof DeadlockException
        ? error
        : ConflictDetail.addChangedResult(error, statement);
  }

  private void pause(int attempt) {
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
  }
}
