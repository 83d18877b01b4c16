package io.massifdb.sqlengine.state.activity;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.fingerprint.NormalizedText;
import io.massifdb.txnlayer.DeadlockException;
import org.jspecify.annotations.Nullable;

/**
 * The statement that a session runs, or ran last. One object serves all its statements, so that
 * watching them allocates nothing. Confined to the session's thread.
 */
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

  /** Ranges measure waits by their own clocks, which may run faster than this node's. */
  private void fitWaits() {
    long waited = lockNanos + consensusNanos + oracleNanos;
    if (waited > nanos) {
      double share = (double) nanos / waited;
      lockNanos = (long) (lockNanos * share);
      consensusNanos = (long) (consensusNanos * share);
      oracleNanos = (long) (oracleNanos * share);
    }
  }

  /** The listeners have heard of it; a plan can be too large to keep while the session rests. */
  public void release() {
    plan = null;
    failure = null;
  }

  // ---- what those who run it report

  /** It runs the prepared statement of this text. */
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

  /** How many triggers are running within it, one inside the other. */
  public int triggerDepth() {
    return triggerDepth;
  }

  public void setTriggerDepth(int depth) {
    triggerDepth = depth;
  }

  public void runs(PhysicalPlan chosen) {
    plan = chosen;
  }

  /** An attempt met a conflict, and another follows. */
  public void retried(RuntimeException conflict) {
    retries++;
    if (conflict instanceof DeadlockException) {
      deadlocks++;
    }
  }

  // ---- from its beginning on

  public String sql() {
    return sql;
  }

  /**
   * Whether this is no statement of its own, but work that is left of the one with this text: more
   * rows of a portal, postponed writes of a batch, or the commit of an implicit transaction.
   */
  public boolean isRemainder() {
    return remainder;
  }

  /** By the monotonic clock. */
  public long startedNanos() {
    return startedNanos;
  }

  // ---- at its end

  /** The text; for EXECUTE, that of the prepared statement. */
  public String executed() {
    return executed;
  }

  /** That text, or one that it shares with the statements that differ only in constants. */
  public String shape() {
    return shape;
  }

  /** The {@code queryid} of {@code pg_stat_statements}. Reads the whole text. */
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

  /** The part of its time; 0 when the plan cache had all that it needed. */
  public long planningNanos() {
    return planningNanos;
  }

  /** Null unless it is a query or DML. */
  public @Nullable PhysicalPlan plan() {
    return plan;
  }

  /** Delivered or changed. */
  public long rows() {
    return rows;
  }

  /** Attempts of which the client knows nothing. */
  public int retries() {
    return retries;
  }

  /** Attempts that a deadlock ended. */
  public int deadlocks() {
    return deadlocks;
  }

  /** As the client is told; null when it succeeded. */
  public @Nullable Throwable failure() {
    return failure;
  }
}
