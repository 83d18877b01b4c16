package io.massifdb.sqlengine.statement.job;

import io.massifdb.cluster.job.ArchiveErrors;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Runs the statements that start, inspect and control jobs, once they are authorized.
public final class JobCommands {

  private final SessionContext session;

  private final Jobs nodeJobs;
  private final BackupStatements backups;
  private final ResultSink results;
  private final BlockStatus status;
  private final Characteristics characteristics;
  private final TransactionSchema schema;
  private final PlanExecutor executor;
  private final JobTransaction ending;

  public JobCommands(
      SessionContext session,
      Jobs nodeJobs,
      BackupStatements backups,
      ResultSink results,
      BlockStatus status,
      Characteristics characteristics,
      TransactionSchema schema,
      PlanExecutor executor,
      JobTransaction ending) {
    this.session = session;

    this.nodeJobs = nodeJobs;
    this.backups = backups;
    this.results = results;
    this.status = status;
    this.characteristics = characteristics;
    this.schema = schema;
    this.executor = executor;
    this.ending = ending;
  }

  public List<Column> columns(JobStatement statement) {
    return backups.columns(statement);
  }

  public void run(
      JobStatement statement, ParsedStatement parsed, Arguments bound, boolean describeRows) {
    bound.requireFor(parsed);
    status.ensure();
    if (!statement.isShow()) {
      requireNoTransaction(statement.command());
    }
    if (statement instanceof JobStatement.Restore restore && restore.uri() == null) {
      requireWritable("RESTORE");
    }
    EvaluationContext evaluation = executor.evaluation(List.of());
    JobArguments arguments = new JobArguments(bound, evaluation);
    JobRows rows =
        new JobRows(results, backups.columns(statement), bound.formats(), evaluation, describeRows);
    try {
      if (statement instanceof JobStatement.ControlJob control) {
        control(control, arguments);
      } else {
        backups.run(statement, session, arguments, rows, this::await, ending);
      }
    } catch (ArchiveException e) {
      throw ArchiveErrors.toSql(e);
    }
    rows.complete(statement.tag());
  }

  /// Whether the statement copies a database. `template0` and `template1` stand for an empty one,
  /// unless a user has made a template of that name.
  public boolean clones(Ddl.CreateDatabase create) {
    String template = create.template();
    return create.asOf() != null
        || (template != null
            && (!Set.of("template0", "template1").contains(template)
                || schema
                    .upcoming()
                    .database(template)
                    .filter(it -> it.limits().template())
                    .isPresent()));
  }

  public void cloneDatabase(Ddl.CreateDatabase create, ParsedStatement parsed, Arguments bound) {
    bound.requireFor(parsed);
    status.ensure();
    requireWritable(create.tag());
    requireNoTransaction(create.tag());
    EvaluationContext evaluation = executor.evaluation(List.of());
    JobRows rows = new JobRows(results, List.of(), bound.formats(), evaluation, false);
    backups.cloneDatabase(create, session, new JobArguments(bound, evaluation), rows, ending);
  }

  /// A job is not part of a transaction: it would neither see its writes nor end with it.
  private void requireNoTransaction(String command) {
    if (status.inBlock() || !schema.isUntouched()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION, command + " cannot run inside a transaction block");
    }
  }

  private void requireWritable(String command) {
    if (characteristics.isReadOnly()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute " + command + " in a read-only transaction");
    }
  }

  /// Waits for the job and returns it, or throws its error. The session releases its catalog first,
  /// so that it blocks no schema change. If the statement is cancelled, the job continues.
  public Job await(Job job) {
    schema.releaseCatalog();
    Job ended = nodeJobs.await(job.id(), session.interruption()::check);
    ended.requireSuccess();
    return ended;
  }

  private void control(JobStatement.ControlJob control, JobArguments arguments) {
    long id =
        (Long)
            TextParser.parse(arguments.text(control.job()), SqlType.INT8, EvaluationContext.NONE);
    // A missing job has no table either, so a role learns nothing about the jobs of others.
    Optional<Job> job = nodeJobs.find(id);
    Authorizer.checkControlJob(
        session.user().rights(),
        job.map(Job::target).orElse(Job.Target.NONE).tableId(),
        job.map(Job::owner).orElse(""),
        control.command());
    switch (control.action()) {
      case PAUSE -> nodeJobs.pause(id);
      case RESUME -> nodeJobs.resume(id);
      case CANCEL -> nodeJobs.cancel(id);
    }
  }
}
