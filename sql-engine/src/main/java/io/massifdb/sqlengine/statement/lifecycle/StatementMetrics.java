package io.massifdb.sqlengine.statement.lifecycle;

import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.transaction.BlockStatus;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Counts the statements and transactions of a session in the node's metrics.
final class StatementMetrics {
  private static final long NONE = -1;

  private final Metrics metrics;
  private final BlockStatus status;
  private final ShownTransaction shown;
  private final Predicate<@Nullable Throwable> isUndecided;

  /// The duration of the last statement, which is not counted yet because its implicit transaction
  /// is open.
  private long uncommittedNanos = NONE;

  // The session's wait times that have already been counted.
  private long lockNanos;
  private long consensusNanos;
  private long oracleNanos;

  /// The duration of the statement whose conflict is being repeated.
  private long undecidedNanos;

  /// @param isUndecided whether an error may stay unknown to the client, because a repeat follows
  StatementMetrics(
      Metrics metrics,
      BlockStatus status,
      ShownTransaction shown,
      Predicate<@Nullable Throwable> isUndecided) {
    this.isUndecided = isUndecided;
    this.metrics = metrics;
    this.status = status;
    this.shown = shown;
    status.onEnd(metrics::transactionEnded);
  }

  void ends(RunningStatement statement) {
    Throwable failure = statement.failure();
    if (failure != null && isUndecided.test(failure)) {
      undecidedNanos = statement.nanos();
    } else {
      count(statement, failure != null);
      if (failure != null) {
        metrics.error(stateOf(failure).code());
      }
    }
    metrics.planned(statement.planningNanos());
    metrics.deadlocks(statement.deadlocks());
    countWaits();
  }

  void repeatFailed(SqlException error) {
    metrics.statement(true, undecidedNanos);
    metrics.error(error.state().code());
  }

  /// A statement that the client's Sync commits lasts until then, and fails if the commit does.
  private void count(RunningStatement statement, boolean failed) {
    if (uncommittedNanos != NONE && !statement.isRemainder()) {
      metrics.statement(false, uncommittedNanos);
      uncommittedNanos = NONE;
    }
    if (statement.isRemainder() && uncommittedNanos == NONE && !failed) {
      return;
    }
    long nanos = statement.nanos() + Math.max(0, uncommittedNanos);
    if (!failed && status.isImplicit()) {
      uncommittedNanos = nanos;
    } else {
      uncommittedNanos = NONE;
      metrics.statement(failed, nanos);
    }
  }

  /// Returns the SQLSTATE that the connection reports to the client.
  private static SqlState stateOf(Throwable failure) {
    return switch (failure) {
      case SqlException known -> known.state();
      case StackOverflowError _ -> SqlState.STATEMENT_TOO_COMPLEX;
      case OutOfMemoryError _ -> SqlState.OUT_OF_MEMORY;
      default -> SqlState.INTERNAL_ERROR;
    };
  }

  private void countWaits() {
    WaitAccount waits = shown.waits();
    long lock = waits.lockNanos();
    long consensus = waits.consensusNanos();
    long oracle = waits.oracleNanos();
    metrics.waited(lock - lockNanos, consensus - consensusNanos, oracle - oracleNanos);
    lockNanos = lock;
    consensusNanos = consensus;
    oracleNanos = oracle;
  }
}
