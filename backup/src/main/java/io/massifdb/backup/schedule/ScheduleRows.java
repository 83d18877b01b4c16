package io.massifdb.backup.schedule;

import static io.massifdb.sqlengine.statement.job.JobRows.column;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Interval;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.statement.job.JobRows;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A schedule as SHOW SCHEDULES and CREATE SCHEDULE show it.
final class ScheduleRows {
  static final List<Column> COLUMNS =
      List.of(
          column("id", SqlType.INT8),
          column("label", SqlType.TEXT),
          column("schedule_status", SqlType.TEXT),
          column("next_run", SqlType.TIMESTAMPTZ),
          column("recurrence", SqlType.TEXT),
          column("full_recurrence", SqlType.TEXT),
          column("retention", SqlType.INTERVAL),
          column("running_job", SqlType.INT8),
          column("last_run", SqlType.TIMESTAMPTZ),
          column("last_job", SqlType.INT8),
          column("last_status", SqlType.TEXT),
          column("last_error", SqlType.TEXT),
          column("backed_up_to", SqlType.TIMESTAMPTZ),
          column("path", SqlType.TEXT),
          column("cleanup_error", SqlType.TEXT),
          column("owner", SqlType.TEXT),
          column("created", SqlType.TIMESTAMPTZ),
          column("command", SqlType.TEXT));

  private ScheduleRows() {}

  static void write(Schedule schedule, JobRows rows) {
    ScheduleState state = schedule.state();
    ScheduleState.Result last = state.last();
    rows.row(
        schedule.id(),
        schedule.name(),
        state.paused() ? "PAUSED" : "ACTIVE",
        state.paused() ? null : time(state.nextRunMillis()),
        schedule.timing().recurring(),
        Objects.requireNonNullElse(schedule.timing().full(), "ALWAYS"),
        interval(schedule.timing().retention()),
        state.running() == null ? null : state.running().jobId(),
        last == null ? null : time(last.millis()),
        last == null || last.jobId() == 0 ? null : last.jobId(),
        last == null ? null : last.status(),
        last == null || last.error().isEmpty() ? null : last.error(),
        time(state.successMillis()),
        state.chain(),
        state.cleanupError().isEmpty() ? null : state.cleanupError(),
        schedule.owner(),
        time(schedule.createdMillis()),
        schedule.command());
  }

  private static @Nullable Long time(long millis) {
    return millis == 0 ? null : millis * 1000;
  }

  private static @Nullable Interval interval(@Nullable Duration period) {
    return period == null
        ? null
        : new Interval(
            0, (int) period.toDays(), period.minusDays(period.toDays()).toMillis() * 1000);
  }
}
