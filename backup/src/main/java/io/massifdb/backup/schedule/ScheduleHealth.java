package io.massifdb.backup.schedule;

import io.massifdb.cluster.job.JobStatus;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Whether a schedule makes its backups. The metrics and the console both judge by this.
public enum ScheduleHealth {
  OK,
  PAUSED,
  /// The last run did not succeed.
  FAILING,
  /// The next run should have begun, as when the job of the last one hangs or is paused.
  OVERDUE;

  /// Longer than the greatest `backup.schedule_interval` and a change of the leader together.
  private static final Duration GRACE = Duration.ofMinutes(5);

  public static ScheduleHealth of(ScheduleState state, long nowMillis) {
    return of(
        state.paused() ? null : (Long) state.nextRunMillis(),
        state.last() == null ? null : state.last().status(),
        nowMillis);
  }

  /// Judges by the columns of SHOW SCHEDULES.
  ///
  /// @param nextRunMillis null if the schedule is paused
  /// @param lastStatus null if no run has ended
  public static ScheduleHealth of(
      @Nullable Long nextRunMillis, @Nullable String lastStatus, long nowMillis) {
    if (nextRunMillis == null) {
      return PAUSED;
    }
    if (lastStatus != null && !lastStatus.equals(JobStatus.SUCCEEDED.text())) {
      return FAILING;
    }
    return nowMillis - nextRunMillis > GRACE.toMillis() ? OVERDUE : OK;
  }
}
