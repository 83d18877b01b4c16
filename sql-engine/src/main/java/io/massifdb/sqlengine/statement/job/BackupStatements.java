package io.massifdb.sqlengine.statement.job;

import io.massifdb.cluster.job.Job;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.function.UnaryOperator;

/// Runs BACKUP, RESTORE and the statements that inspect backups or manage their schedules. The
/// module `backup` implements it once for each node.
public interface BackupStatements {
  /// Returns the columns of the statement's result.
  List<Column> columns(JobStatement statement);

  /// Runs an authorized statement.
  ///
  /// @param await waits until a job has succeeded, and else throws the job's error
  void run(
      JobStatement statement,
      SessionContext session,
      JobArguments arguments,
      JobRows rows,
      UnaryOperator<Job> await,
      JobTransaction transaction);

  /// Runs CREATE DATABASE with a TEMPLATE, for a role that may create databases.
  void cloneDatabase(
      Ddl.CreateDatabase statement,
      SessionContext session,
      JobArguments arguments,
      JobRows rows,
      JobTransaction transaction);

  /// Carries DDL on roles over to the schedules that they own, which lie outside the catalog.
  ///
  /// @param context the state before the statement
  /// @return the change, with a warning for each schedule that it stops
  SchemaChange followRoles(
      Statement statement, DdlContext context, SchemaChange change, KvTransaction kv);
}
