package io.massifdb.sqlengine.backup;

import io.massifdb.cluster.archive.ArchiveErrors;
import io.massifdb.cluster.job.Job;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.prepared.Arguments;
import io.massifdb.sqlengine.restore.RestoreCommand;
import io.massifdb.sqlengine.schedule.ScheduleCommands;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;

/** Runs the statements that start, inspect and control jobs, once they are authorized. */
public final class JobCommands {

  private final SessionContext session;
  private final SqlServices services;
  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;

  public JobCommands(
      SessionContext session,
      SqlServices services,
      MessageWriter writer,
      SessionTransaction transaction,
      PlanExecutor executor) {
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.transaction = transaction;
    this.executor = executor;
  }

  public static List<Column> columns(Statement.JobStatement statement) {
    return switch (statement) {
      case Statement.Backup _ -> BackupCommand.COLUMNS;
      case Statement.ShowBackups _ -> ShowBackupCommand.CHAIN_COLUMNS;
      case Statement.ShowBackup _ -> ShowBackupCommand.OBJECT_COLUMNS;
      case Statement.Restore _ -> RestoreCommand.COLUMNS;
      case Statement.ScheduleStatement schedule -> ScheduleCommands.columns(schedule);
      case Statement.ControlJob _ -> List.of();
    };
  }

  public void run(
      Statement.JobStatement statement,
      ParsedStatement parsed,
      Arguments bound,
      boolean describeRows) {
    bound.requireFor(parsed);
    services.version().require(FormatFeature.BACKUPS, statement.command());
    transaction.ensure();
    // A job is no part of a transaction: it would neither see its writes nor end with it.
    if (!statement.isShow() && (transaction.inBlock() || !transaction.isUntouched())) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION,
          statement.command() + " cannot run inside a transaction block");
    }
    EvaluationContext evaluation = executor.evaluation(List.of());
    JobArguments arguments = new JobArguments(bound, evaluation);
    JobRows rows =
        new JobRows(writer, columns(statement), bound.formats(), evaluation, describeRows);
    try {
      switch (statement) {
        case Statement.Backup backup ->
            new BackupCommand(session, services, this::await).run(backup, arguments, rows);
        case Statement.ShowBackups show ->
            new ShowBackupCommand(services.backups(), arguments, rows).chains(show);
        case Statement.ShowBackup show ->
            new ShowBackupCommand(services.backups(), arguments, rows).objects(show);
        case Statement.Restore restore ->
            new RestoreCommand(session, services, restore, arguments)
                .run(writer, rows, this::await);
        case Statement.ScheduleStatement schedule -> {
          BackupCommand command = new BackupCommand(session, services, this::await);
          new ScheduleCommands(services, arguments, evaluation, rows, writer)
              .run(schedule, backup -> command.request(backup, arguments));
        }
        case Statement.ControlJob control -> control(control, arguments);
      }
    } catch (ArchiveException e) {
      throw ArchiveErrors.toSql(e);
    }
    rows.complete(statement.isShow() ? "SHOW" : statement.command());
  }

  /**
   * Returns the job when it has succeeded, and else throws its error. The session gives up its
   * catalog first, so that it holds up no schema change. If it is cancelled, the job goes on.
   */
  public Job await(Job job) {
    transaction.releaseCatalog();
    Job ended = services.jobs().await(job.id(), session.interruption()::check);
    ended.requireSuccess();
    return ended;
  }

  private void control(Statement.ControlJob control, JobArguments arguments) {
    long id =
        (Long)
            TextParser.parse(arguments.text(control.job()), SqlType.INT8, EvaluationContext.NONE);
    if (services.catalog().jobs().find(id).isPresent()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          control.command() + " is not supported for schema changes",
          null,
          "Cancel the statement, or drop the index.");
    }
    switch (control.action()) {
      case PAUSE -> services.jobs().pause(id);
      case RESUME -> services.jobs().resume(id);
      case CANCEL -> services.jobs().cancel(id);
    }
  }
}
