package io.massifdb.backup;

import io.massifdb.backup.export.BackupCommand;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.export.ShowBackupCommand;
import io.massifdb.backup.restore.AttendedJob;
import io.massifdb.backup.restore.CloneCommand;
import io.massifdb.backup.restore.RestoreCommand;
import io.massifdb.backup.restore.RestoreRunner;
import io.massifdb.backup.schedule.ScheduleCommands;
import io.massifdb.backup.schedule.ScheduleOwners;
import io.massifdb.cluster.job.Job;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.statement.job.BackupStatements;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlengine.statement.job.JobRows;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Hands each statement about backups to the class that runs it.
public final class BackupCommands implements BackupStatements {
  private final BackupServices services;
  private final Supplier<RestoreRunner> restores;

  /// @param restores needs parts of the node that are built after this one
  public BackupCommands(BackupServices services, Supplier<RestoreRunner> restores) {
    this.restores = restores;
    this.services = services;
  }

  @Override
  public List<Column> columns(JobStatement statement) {
    return switch (statement) {
      case JobStatement.Backup _ -> BackupCommand.COLUMNS;
      case JobStatement.ShowBackups _ -> ShowBackupCommand.CHAIN_COLUMNS;
      case JobStatement.ShowBackup _ -> ShowBackupCommand.OBJECT_COLUMNS;
      case JobStatement.Restore _ -> RestoreCommand.COLUMNS;
      case JobStatement.ScheduleStatement schedule -> ScheduleCommands.columns(schedule);
      case JobStatement.ControlJob _ -> List.of();
    };
  }

  @Override
  public void run(
      JobStatement statement,
      SessionContext session,
      JobArguments arguments,
      JobRows rows,
      UnaryOperator<Job> await,
      JobTransaction transaction) {
    BackupCommand command = new BackupCommand(session, services, await);
    switch (statement) {
      case JobStatement.Backup backup -> command.run(backup, arguments, rows);
      case JobStatement.ShowBackups show ->
          new ShowBackupCommand(services.backups(), arguments, rows).chains(show);
      case JobStatement.ShowBackup show ->
          new ShowBackupCommand(services.backups(), arguments, rows).objects(show);
      case JobStatement.Restore restore ->
          new RestoreCommand(
                  new AttendedJob(restores.get(), session, transaction), restore, arguments)
              .run(rows, await);
      case JobStatement.ScheduleStatement schedule ->
          new ScheduleCommands(services, arguments, rows)
              .run(schedule, backup -> command.request(backup, arguments));
      case JobStatement.ControlJob _ ->
          throw new AssertionError("the session controls jobs itself");
    }
  }

  @Override
  public void cloneDatabase(
      Ddl.CreateDatabase statement,
      SessionContext session,
      JobArguments arguments,
      JobRows rows,
      JobTransaction transaction) {
    new CloneCommand(new AttendedJob(restores.get(), session, transaction), statement, arguments)
        .run(rows);
  }

  @Override
  public SchemaChange followRoles(
      Statement statement, DdlContext context, SchemaChange change, KvTransaction kv) {
    return ScheduleOwners.follow(statement, context, change, kv);
  }
}
