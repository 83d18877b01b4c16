package io.massifdb.backup;

import io.massifdb.backup.export.BackupCommand;
import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.export.ShowBackupCommand;
import io.massifdb.backup.restore.RestoreCommand;
import io.massifdb.backup.schedule.ScheduleCommands;
import io.massifdb.backup.schedule.ScheduleOwners;
import io.massifdb.cluster.job.Job;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.statement.job.BackupStatements;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlengine.statement.job.JobRows;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.function.UnaryOperator;

/// Hands each statement about backups to the class that runs it.
public final class BackupCommands implements BackupStatements {
  private final BackupServices services;

  public BackupCommands(BackupServices services) {
    this.services = services;
  }

  @Override
  public List<Column> columns(Statement.JobStatement statement) {
    return switch (statement) {
      case Statement.Backup _ -> BackupCommand.COLUMNS;
      case Statement.ShowBackups _ -> ShowBackupCommand.CHAIN_COLUMNS;
      case Statement.ShowBackup _ -> ShowBackupCommand.OBJECT_COLUMNS;
      case Statement.Restore _ -> RestoreCommand.COLUMNS;
      case Statement.ScheduleStatement schedule -> ScheduleCommands.columns(schedule);
      case Statement.ControlJob _ -> List.of();
    };
  }

  @Override
  public void run(
      Statement.JobStatement statement,
      SessionContext session,
      JobArguments arguments,
      JobRows rows,
      UnaryOperator<Job> await) {
    BackupCommand command = new BackupCommand(session, services, await);
    switch (statement) {
      case Statement.Backup backup -> command.run(backup, arguments, rows);
      case Statement.ShowBackups show ->
          new ShowBackupCommand(services.backups(), arguments, rows).chains(show);
      case Statement.ShowBackup show ->
          new ShowBackupCommand(services.backups(), arguments, rows).objects(show);
      case Statement.Restore restore ->
          new RestoreCommand(session, services, restore, arguments).run(rows, await);
      case Statement.ScheduleStatement schedule ->
          new ScheduleCommands(services, arguments, rows)
              .run(schedule, backup -> command.request(backup, arguments));
      case Statement.ControlJob _ -> throw new AssertionError("the session controls jobs itself");
    }
  }

  @Override
  public SchemaChange followRoles(
      Statement statement,
      DdlContext context,
      SchemaChange change,
      SessionTransaction transaction) {
    return ScheduleOwners.follow(statement, context, change, transaction);
  }
}
