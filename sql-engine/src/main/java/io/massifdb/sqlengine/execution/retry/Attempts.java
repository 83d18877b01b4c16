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
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs a statement, again and again while that can be hidden from the client. As long as nothing of
 * a transaction's results reached it, a conflict is not its business: the messages are taken back,
 * the transaction begins anew and the statement runs again. That covers every statement outside of
 * a block (its output is held until the commit) and the first one of a block.
 */
public final class Attempts {
  static final int ATTEMPTS_MAX = 100;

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

  /** Of the attempt. A failed commit undoes SET LOCAL ROLE before its error is described. */
  private String role = "";

  private boolean alone;
  private boolean conflict;
  private boolean exhausted;

  /**
   * @param commit ends what is open outside of a block
   * @param visible removes from an error what the user may not read
   */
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
    transaction.shown().activity().atRest(contention::statementEnded);
    transaction.waits().watchTables(contention::waitsFor);
  }

  /** What runs. */
  public interface Body {
    /**
     * @param again it ran before and was undone: trees that it used are used up
     */
    void run(boolean again);
  }

  /** The listener is told of each conflict after which the statement runs again. */
  public void onRetry(Consumer<RuntimeException> listener) {
    retries = listener;
  }

  /** The running statement met a conflict, and runs again without its client's knowledge. */
  public void retried(RuntimeException conflict) {
    retries.accept(conflict);
    contention.retried(conflict);
  }

  /** The running statement is the whole of its transaction. */
  public boolean isAlone() {
    return alone && !transaction.nesting().isNested();
  }

  /**
   * @param single the implicit transaction, if there is no block, consists of this statement: it is
   *     committed here
   */
  public void run(boolean single, Body body) {
    ScopedValue.where(NewerLabels.CURRENT, transaction.schema().newerLabels())
        .run(() -> repeat(single, body));
  }

  private void repeat(boolean single, Body body) {
    for (int attempt = 1; ; attempt++) {
      boolean inBlock = transaction.inBlock();
      boolean first = inBlock && transaction.canRestart();
      boolean mayRepeat = (single && !inBlock) || first;
      exhausted = attempt == ATTEMPTS_MAX;
      if (tryOnce(attempt > 1, single, mayRepeat && !exhausted, body)) {
        return;
      }
      pause(attempt);
    }
  }

  /** False when it met a conflict, was undone and is to be run again. */
  private boolean tryOnce(boolean again, boolean single, boolean mayRepeat, Body body) {
    long mark = results.mark();
    long lasting = transaction.nesting().lastingEffects();
    role = user.current();
    boolean implicit = !transaction.inBlock();
    alone = single && implicit;
    if (mayRepeat) {
      results.hold();
    }
    try {
      body.run(again);
      if (alone && !transaction.inBlock()) {
        commit.run();
      }
      return true;
    } catch (RuntimeException e) {
      if (mayRepeat
          && lasting == transaction.nesting().lastingEffects()
          && StatementErrors.isRetryable(e)
          && interruption.reason() == null
          && results.rewind(mark)) {
        retried(e);
        undo(implicit);
        return false;
      }
      if (alone) {
        // A commit that failed takes the statement's success back, if the client has not seen it.
        results.rewindResults(mark);
      }
      throw translated(e);
    } finally {
      results.release();
    }
  }

  private void undo(boolean implicit) {
    portals.rewind();
    if (implicit) {
      transaction.rollback();
    } else {
      transaction.restart();
    }
  }

  /** Commits what is open outside of a block, and translates the error for the client. */
  public void commitImplicit() {
    role = user.current();
    try {
      commit.run();
    } catch (RuntimeException e) {
      throw translated(e);
    }
  }

  /** The error that the client is told. */
  public RuntimeException translated(RuntimeException failure) {
    SqlException reason = interruption.reason();
    conflict = reason == null && !exhausted && StatementErrors.isRetryable(failure);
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
      transaction.releaseRows(); // before other nodes are asked who was in the way
    }
    return contention.failed(failure, error, this::rights);
  }

  private Rights rights() {
    return Rights.of(catalog.latest(), role, user.isTrusted(role));
  }

  /** Whether the last error was a conflict that another attempt may get over; told once. */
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
    try (var _ = transaction.waits().during(WaitEvent.RETRY_BACKOFF)) {
      jittered.pause(clock, attempt);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SqlException(
          SqlState.ADMIN_SHUTDOWN, "terminating connection due to administrator command");
    }
    interruption.check();
  }
}
