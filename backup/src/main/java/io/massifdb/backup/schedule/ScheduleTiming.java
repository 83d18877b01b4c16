package io.massifdb.backup.schedule;

import static io.massifdb.expression.SqlException.invalidParameter;

import io.massifdb.cluster.schedule.Recurrence;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Interval;
import io.massifdb.kvapi.settings.SettingText;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlfrontend.tree.JobStatement;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// The times that CREATE SCHEDULE names, checked, and with their defaults.
record ScheduleTiming(Schedule.Timing timing, long firstRunMillis) {
  private static final String FIRST_RUN = "first_run";
  private static final String RETENTION = "retention";

  /// The longest month, so that no backup is deleted early.
  private static final long DAYS_OF_MONTH = 31;

  static ScheduleTiming of(
      JobStatement.CreateSchedule create,
      JobArguments arguments,
      EvaluationContext evaluation,
      long nowMillis) {
    arguments.requireKnown(create.options(), FIRST_RUN, RETENTION);
    String recurring = arguments.text(create.recurring()).strip();
    Recurrence runs = Recurrence.parse(recurring);
    long next = runs.after(nowMillis);
    String full =
        create.full() != null
            ? arguments.text(create.full()).strip()
            : create.alwaysFull() ? null : usualFull(Duration.ofMillis(runs.after(next) - next));
    if (full != null) {
      next = Math.min(next, Recurrence.parse(full).after(nowMillis));
    }
    String retention = arguments.option(create.options(), RETENTION);
    String first = arguments.option(create.options(), FIRST_RUN);
    return new ScheduleTiming(
        new Schedule.Timing(
            recurring, full, retention == null ? null : retention(retention, evaluation)),
        first == null ? next : firstRun(first, evaluation, nowMillis));
  }

  private static @Nullable String usualFull(Duration period) {
    if (period.compareTo(Duration.ofHours(1)) <= 0) {
      return "@daily";
    }
    return period.compareTo(Duration.ofDays(1)) <= 0 ? "@weekly" : null;
  }

  private static Duration retention(String text, EvaluationContext evaluation) {
    // As an interval, '30' is half a minute.
    if (text.chars().noneMatch(Character::isLetter)) {
      throw invalidParameter("retention needs a unit, as in '30 days'");
    }
    Interval interval = (Interval) TextParser.parse(text, SqlType.INTERVAL, evaluation);
    Duration period =
        Duration.ofDays(interval.months() * DAYS_OF_MONTH + interval.days())
            .plus(interval.micros(), ChronoUnit.MICROS);
    if (period.toSeconds() < 1 || period.compareTo(SettingText.DURATION_MAX) > 0) {
      throw invalidParameter("retention must be between a second and 98 years");
    }
    return period;
  }

  private static long firstRun(String text, EvaluationContext evaluation, long nowMillis) {
    if (text.strip().equalsIgnoreCase("now")) {
      return nowMillis;
    }
    long millis = (Long) TextParser.parse(text, SqlType.TIMESTAMPTZ, evaluation) / 1000;
    if (millis > nowMillis + SettingText.DURATION_MAX.toMillis()) {
      throw invalidParameter("first_run is more than 100 years ahead");
    }
    return Math.max(millis, nowMillis);
  }
}
