package io.massifdb.sqlengine.session;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.sqlengine.metrics.Metrics;
import io.massifdb.sqlengine.transaction.SessionTransaction;

/** Counts the statements and transactions of a session in the node's metrics. */
final class StatementMetrics implements StatementListener {
  private final Metrics metrics;
  private final WaitAccount waits;

  // What of the account is counted.
  private long lockNanos;
  private long consensusNanos;
  private long oracleNanos;

  StatementMetrics(Metrics metrics, SessionTransaction transaction) {
    this.metrics = metrics;
    this.waits = transaction.waits();
    transaction.onEnd(metrics::transactionEnded);
  }

  @Override
  public void ends(RunningStatement statement) {
    Throwable failure = statement.failure();
    if (failure != null || !statement.isRemainder()) {
      metrics.statement(failure != null, statement.nanos());
    }
    if (failure != null) {
      metrics.error(failure instanceof SqlException known ? known.state().code() : "XX000");
    }
    metrics.planned(statement.planningNanos());
    metrics.deadlocks(statement.deadlocks());
    countWaits();
  }

  private void countWaits() {
    long lock = waits.lockNanos();
    long consensus = waits.consensusNanos();
    long oracle = waits.oracleNanos();
    metrics.waited(lock - lockNanos, consensus - consensusNanos, oracle - oracleNanos);
    lockNanos = lock;
    consensusNanos = consensus;
    oracleNanos = oracle;
  }
}
