package io.massifdb.sqlengine.state.activity;

import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockReport;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of a session as its gateway knows it. Row locks are not included: only the
/// leaseholders know them, by transaction id.
///
/// @param details null if the node does not report them
public record SessionReport(
    SessionActivity activity,
    @Nullable Details details,
    Holding holding,
    Waiting waiting,
    Queued queued) {
  /// The maximum number of advisory locks listed per session.
  public static final int ADVISORY_MAX = 10_000;

  /// The locks that the session holds and waits for in lock queues.
  ///
  /// @param advisoryStatement the last statement that took an advisory lock
  public record Queued(LockReport locks, String advisoryStatement) {
    static final Queued NONE = new Queued(LockReport.NONE, "");
  }

  /// @param changedMicros when the state changed, since 1970
  /// @param transactions how many the session has begun
  /// @param queryId 0 before its first statement
  public record Details(
      long changedMicros, long transactions, Activity.Encryption encryption, long queryId) {}

  /// @param rows whether the transaction has locked or written any row
  public record Holding(
      @Nullable TransactionId transaction, boolean rows, List<TableLock> tables) {}

  /// @param statement the first statement that used the table in this mode
  public record TableLock(long table, LockMode mode, String statement) {}

  public record Waiting(
      @Nullable WaitEvent event, @Nullable TableWait tables, WaitAccount.@Nullable LongWait row) {}

  /// Returns a report for a session of which only the activity is known.
  public static SessionReport of(SessionActivity activity) {
    return new SessionReport(
        activity,
        null,
        new Holding(null, false, List.of()),
        new Waiting(null, null, null),
        Queued.NONE);
  }

  public int pid() {
    return activity.processId();
  }
}
