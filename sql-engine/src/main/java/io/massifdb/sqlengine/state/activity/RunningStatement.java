package io.massifdb.sqlengine.state.activity;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.fingerprint.NormalizedText;
import io.massifdb.txnlayer.DeadlockException;
import org.jspecify.annotations.Nullable;

/// The statement that a session runs, or ran last. One object serves all its statements, so that
/// watching them allocates nothing. Confined to the session's thread.
public final class RunningStatement {
  private int triggerDepth;
  private final WaitAccount waits;
  private final ShownActivity activity;

  private String sql = "";
  private String executed = "";
  private String shape = "";
  private boolean remainder;
  private long startedNanos;
  private long nanos;
  private long lockNanos;
  private long consensusNanos;
  private long oracleNanos;

  private long planningNanos;
  private @Nullable PhysicalPlan plan;
  private long rows;
  private int retries;
  private int deadlocks;
  private @Nullable Throwable failure;

  public RunningStatement(WaitAccount waits, ShownActivity activity) {
    this.waits = waits;
    this.activity = activity;
  }

  public void begin(String text, boolean isRemainder, long nowNanos) {

    sql = text;
    executed = text;
    shape = text;
    remainder = isRemainder;
    startedNanos = nowNanos;
    lockNanos = -waits.lockNanos();
    consensusNanos = -waits.consensusNanos();
    oracleNanos = -waits.oracleNanos();
    planningNanos = 0;
    plan = null;
    retries = 0;
    deadlocks = 0;
    failure = null;
  }

  public void end(long nowNanos, long rowCount, @Nullable Throwable error) {
    nanos = nowNanos - startedNanos;
    lockNanos += waits.lockNanos();
    consensusNanos += waits.consensusNanos();
    oracleNanos += waits.oracleNanos();
    fitWaits();
    rows = rowCount;
    failure = error;
    if (error instanceof SqlException known && known.state().equals(SqlState.DEADLOCK_DETECTED)) {
      deadlocks++;
    }
  }

  /// Ranges measure waits by their own clocks, which may run faster than this node's.
  private void fitWaits() {
    long waited = lockNanos + consensusNanos + oracleNanos;
    if (waited > nanos) {
      double share = (double) nanos / waited;
      lockNanos = (long) (lockNanos * share);
      consensusNanos = (long) (consensusNanos * share);
      oracleNanos = (long) (oracleNanos * share);
    }
  }

  /// Drops the plan and the failure once the listeners have run. A plan can be too large to keep
  /// while the session is idle.
  public void release() {
    plan = null;
    failure = null;
  }

  // ---- reported during execution

  /// Notes that it runs the prepared statement with this text.
  public void executes(String prepared) {
    executed = prepared;
    shape = prepared;
    activity.executes(prepared);
  }

  public void hasShape(String text) {
    shape = text;
  }

  public void planned(long spentNanos) {

    planningNanos += spentNanos;
  }

  /// Returns the nesting depth of the triggers that are running.
  public int triggerDepth() {
    return triggerDepth;
  }

  public void setTriggerDepth(int depth) {
    triggerDepth = depth;
  }

  public void runs(PhysicalPlan chosen) {
    plan = chosen;
  }

  /// Notes that an attempt met a conflict and will be retried.
  public void retried(RuntimeException conflict) {
    retries++;
    if (conflict instanceof DeadlockException) {
      deadlocks++;
    }
  }

  // ---- available from the start

  public String sql() {
    return sql;
  }

  /// Whether this is leftover work of the statement with this text rather than a new statement:
  /// more rows of a portal, postponed writes of a batch, or the commit of an implicit transaction.
  public boolean isRemainder() {
    return remainder;
  }

  /// Returns the start time by the monotonic clock.
  public long startedNanos() {
    return startedNanos;
  }

  // ---- available at the end

  /// The text; for EXECUTE, that of the prepared statement.
  public String executed() {
    return executed;
  }

  /// Returns the executed text, or a text shared by the statements that differ only in constants.
  public String shape() {
    return shape;
  }

  /// The `queryid` of `pg_stat_statements`. Reads the whole text.
  public long queryId() {
    return NormalizedText.of(executed).id();
  }

  public long nanos() {
    return nanos;
  }

  public long lockNanos() {
    return lockNanos;
  }

  public long consensusNanos() {
    return consensusNanos;
  }

  public long oracleNanos() {
    return oracleNanos;
  }

  /// Returns the time spent planning; 0 if the plan cache had everything.
  public long planningNanos() {
    return planningNanos;
  }

  /// Null unless it is a query or DML.
  public @Nullable PhysicalPlan plan() {
    return plan;
  }

  /// Returns the number of rows returned or changed.
  public long rows() {
    return rows;
  }

  /// Returns the number of automatic retries, which the client does not see.
  public int retries() {
    return retries;
  }

  /// Attempts that a deadlock ended.
  public int deadlocks() {
    return deadlocks;
  }

  /// Returns the error as the client sees it; null on success.
  public @Nullable Throwable failure() {
    return failure;
  }
}
