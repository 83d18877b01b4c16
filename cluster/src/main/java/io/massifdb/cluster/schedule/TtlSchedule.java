package io.massifdb.cluster.schedule;

import io.massifdb.cluster.job.JobStatus;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The changing state of the schedule of a table whose rows expire. The table's descriptor holds
/// the definition. Times come from the oracle.
///
/// @param cron the expression from which `nextRunMillis` follows; empty while no job may start
/// @param dueMillis the earliest scheduled time since which no job has deleted all expired rows; 0
///   if the last job has
/// @param jobId the last job that was started; 0 before the first
public record TtlSchedule(
    long tableId,
    String cron,
    long nextRunMillis,
    long dueMillis,
    long jobId,
    @Nullable Result last) {
  /// How a job has ended.
  ///
  /// @param rowsLeft the expired rows that it could not delete; null if it did not get to the end
  public record Result(
      long jobId,
      JobStatus status,
      long finishedMillis,
      long rowsDeleted,
      @Nullable Long rowsLeft,
      String error) {}

  public static TtlSchedule idle(long tableId) {
    return new TtlSchedule(tableId, "", 0, 0, 0, null);
  }

  /// Adopts the table's present cron expression, or the empty text if no job may start. A table
  /// without jobs is not behind.
  public TtlSchedule following(String wanted, long nowMillis) {
    if (wanted.equals(cron)) {
      return this;
    }
    return wanted.isEmpty()
        ? new TtlSchedule(tableId, wanted, 0, 0, jobId, last)
        : new TtlSchedule(
            tableId, wanted, Recurrence.parse(wanted).after(nowMillis), dueMillis, jobId, last);
  }

  public boolean isDue(long nowMillis) {
    return !cron.isEmpty() && nextRunMillis <= nowMillis;
  }

  /// Missed runs add up to only this one.
  public TtlSchedule started(long newJobId, long nowMillis) {
    return new TtlSchedule(
        tableId,
        cron,
        Recurrence.parse(cron).after(nowMillis),
        dueMillis == 0 ? nextRunMillis : dueMillis,
        newJobId,
        last);
  }

  public TtlSchedule ended(Result result) {
    boolean caughtUp =
        result.status() == JobStatus.SUCCEEDED && Objects.equals(result.rowsLeft(), 0L);
    return new TtlSchedule(tableId, cron, nextRunMillis, caughtUp ? 0 : dueMillis, jobId, result);
  }

  /// Returns how long the table has been behind its schedule. That includes a job's running time.
  public long lagMillis(long nowMillis) {
    long since = dueMillis != 0 ? dueMillis : isDue(nowMillis) ? nextRunMillis : nowMillis;
    return Math.max(0, nowMillis - since);
  }
}
