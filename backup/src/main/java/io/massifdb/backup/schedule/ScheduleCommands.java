package io.massifdb.backup.schedule;

import io.massifdb.backup.export.BackupRequest;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlengine.statement.job.JobRows;
import io.massifdb.sqlfrontend.tree.JobStatement;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;

/// Runs one statement about schedules, once it is authorized.
public final class ScheduleCommands {
  private static final int NAME_LENGTH_MAX = 63;

  private final BackupServices services;
  private final JobArguments arguments;

  private final JobRows rows;

  private final ScheduleStore store;

  public ScheduleCommands(BackupServices services, JobArguments arguments, JobRows rows) {

    this.services = services;
    this.arguments = arguments;

    this.rows = rows;

    this.store = new ScheduleStore(services.transactions());
  }

  public static List<Column> columns(JobStatement.ScheduleStatement statement) {
    return statement instanceof JobStatement.ControlSchedule ? List.of() : ScheduleRows.COLUMNS;
  }

  /// @param resolve resolves a BACKUP statement in this session
  public void run(
      JobStatement.ScheduleStatement statement,
      Function<JobStatement.Backup, BackupRequest> resolve) {
    switch (statement) {
      case JobStatement.CreateSchedule create -> create(create, resolve);
      case JobStatement.ShowSchedules _ -> store.all().forEach(it -> ScheduleRows.write(it, rows));
      case JobStatement.ControlSchedule control -> control(control);
    }
  }

  private void create(
      JobStatement.CreateSchedule create, Function<JobStatement.Backup, BackupRequest> resolve) {
    String name = checkName(arguments.text(create.name()));
    arguments.requireKnown(create.backup().options(), "encryption_passphrase", "revision_history");
    if (create.backup().targets().names().stream().anyMatch(SqlIdentifier::isStar)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a schedule cannot name tables by *, since it would miss those that are created later",
          null,
          "Use BACKUP DATABASE.");
    }
    long now = services.transactions().now().millis();
    ScheduleTiming times = ScheduleTiming.of(create, arguments, arguments.evaluation(), now);
    if (find(name).isPresent()) {
      exists(name, create);
      return;
    }
    BackupRequest request = resolve.apply(create.backup());
    if ("".equals(request.passphrase())) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "the passphrase must not be empty");
    }
    long id = services.catalog().newId();
    new DestinationCheck(services).require(request.uri(), id, times.timing().retention() != null);
    Schedule schedule =
        new Schedule(
            id,
            name,
            request.owner(),
            now,
            request.description(),
            new Schedule.Task(
                request.scope(), request.uri(), request.passphrase(), request.revisions()),
            times.timing(),
            ScheduleState.firstRunAt(times.firstRunMillis()));
    if (store.create(schedule)) {
      ScheduleRows.write(schedule, rows);
    } else {
      exists(name, create);
    }
  }

  /// Refuses a name of digits only, since that would be read as a schedule id.
  private static String checkName(String name) {
    if (name.matches("[0-9]*") || name.length() > NAME_LENGTH_MAX) {
      throw new SqlException(
          SqlState.INVALID_NAME,
          "the name of a schedule has 1 to "
              + NAME_LENGTH_MAX
              + " characters, and must not be a number");
    }
    return name;
  }

  private void exists(String name, JobStatement.CreateSchedule create) {
    skipOrFail(
        create.ifNotExists(),
        SqlState.DUPLICATE_OBJECT,
        "schedule \"" + name + "\" already exists");
  }

  private void control(JobStatement.ControlSchedule control) {
    String which = arguments.text(control.schedule());
    if (find(which).filter(schedule -> apply(control.action(), schedule.id())).isEmpty()) {
      skipOrFail(
          control.ifExists(),
          SqlState.UNDEFINED_OBJECT,
          "schedule \"" + which + "\" does not exist");
    }
  }

  /// Returns whether the schedule was still there.
  private boolean apply(JobStatement.ControlSchedule.Verb action, long id) {
    return switch (action) {
      case PAUSE -> store.update(id, (_, state) -> state.withPaused(true)).isPresent();
      case RESUME -> store.update(id, (_, state) -> state.withPaused(false)).isPresent();
      case DROP -> {
        store.drop(id);
        new ScheduleHolds(services).release(id);
        yield true;
      }
    };
  }

  private Optional<Schedule> find(String nameOrId) {
    return store.all().stream()
        .filter(it -> it.name().equals(nameOrId) || Long.toString(it.id()).equals(nameOrId))
        .findFirst();
  }

  private void skipOrFail(boolean skip, SqlState state, String message) {
    if (!skip) {
      throw new SqlException(state, message);
    }
    rows.notice(message + ", skipping");
  }
}
