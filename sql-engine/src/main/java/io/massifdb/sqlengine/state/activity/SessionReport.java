package io.massifdb.sqlengine.state.activity;

import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockReport;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A session as its gateway knows it. Its locks on rows are known only to the leaseholders, under
 * the ids of its transactions.
 *
 * @param details null if the node does not tell
 */
public record SessionReport(
    SessionActivity activity,
    @Nullable Details details,
    Holding holding,
    Waiting waiting,
    Queued queued) {
  /** So many advisory locks of a session are listed. */
  public static final int ADVISORY_MAX = 10_000;

  /**
   * What nodes before format version 9 do not tell.
   *
   * @param advisoryStatement the last that took an advisory lock
   */
  public record Queued(LockReport locks, String advisoryStatement, boolean mayMeetFences) {
    static final Queued NONE = new Queued(LockReport.NONE, "", true);
  }

  /**
   * @param changedMicros when the state changed, since 1970
   * @param transactions how many the session has begun
   * @param queryId 0 before its first statement
   */
  public record Details(
      long changedMicros, long transactions, Activity.Encryption encryption, long queryId) {}

  /**
   * @param rows the transaction has locked or written something
   * @param advisory the transactions that hold, or wait for, the session's advisory locks
   */
  public record Holding(
      @Nullable TransactionId transaction,
      boolean rows,
      List<TransactionId> advisory,
      List<TableLock> tables) {}

  /**
   * @param catalogVersion under which the transaction began to use the table; only older nodes tell
   * @param statement the first that used it in this mode
   */
  public record TableLock(long table, LockMode mode, long catalogVersion, String statement) {}

  /**
   * @param tableMode in which it wants the tables
   */
  public record Waiting(
      @Nullable WaitEvent event,
      @Nullable TableWait tables,
      LockMode tableMode,
      WaitAccount.@Nullable LongWait row) {}

  /** Of a session of which no more is known. */
  public static SessionReport of(SessionActivity activity) {
    return new SessionReport(
        activity,
        null,
        new Holding(null, false, List.of(), List.of()),
        new Waiting(null, null, LockMode.ACCESS_SHARE, null),
        Queued.NONE);
  }

  public int pid() {
    return activity.processId();
  }
}
