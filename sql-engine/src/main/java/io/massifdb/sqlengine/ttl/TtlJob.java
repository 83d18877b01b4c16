package io.massifdb.sqlengine.ttl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobDefinition;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobRunner;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.cluster.schedule.TtlPosition;
import io.massifdb.cluster.schedule.TtlSchedule;
import io.massifdb.cluster.schedule.TtlScheduleStore;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// The job that deletes the expired rows of one table. It notes how it has ended in the table's
/// schedule, which outlasts the job's own record.
final class TtlJob implements JobRunner {
  private final TtlServices services;
  private final TtlCounters counters;

  TtlJob(TtlServices services, TtlCounters counters) {
    this.services = services;
    this.counters = counters;
  }

  /// No role has started the job, so whoever owns the table at the time may control it.
  static JobDefinition definition(
      TtlSchedule started, TableDescriptor table, CatalogSnapshot catalog) {
    return new JobDefinition(
        started.jobId(),
        JobKind.ROW_LEVEL_TTL,
        "TTL of %s IN DATABASE %s"
            .formatted(
                Names.qualified(table, catalog),
                Names.quoted(catalog.database(table.databaseId()).orElseThrow().name())),
        "",
        new Job.Target(table.id(), 0),
        started.dueMillis(),
        new byte[0]);
  }

  @Override
  public byte[] run(JobRun run) {
    try (TtlPass pass = new TtlPass(services, counters, run)) {
      TtlPosition end = pass.run();
      SqlException error = end.failed() == 0 ? null : failure(end);
      note(
          run,
          new TtlSchedule.Result(
              run.id(),
              error == null ? JobStatus.SUCCEEDED : JobStatus.FAILED,
              services.nowMillis(),
              pass.deleted(),
              end.failed() + end.locked(),
              error == null ? "" : error.message()));
      if (error != null) {
        throw error;
      }
      return new byte[0];
    }
  }

  private static SqlException failure(TtlPosition end) {
    SqlException error =
        new SqlException(
            new SqlState(end.errorState()),
            end.failed() == 1
                ? "could not delete " + end.error()
                : "could not delete %d expired rows, among them %s"
                    .formatted(end.failed(), end.error()));
    // With a transient SQLSTATE the job would pass over the table again.
    return JobErrors.toFinal(error);
  }

  /// The deletes stay. It only notes the end of a job that did not get through the table.
  @Override
  public void cleanUp(JobRun run) {
    Job job = run.job();
    note(
        run,
        new TtlSchedule.Result(
            run.id(),
            job.errorState().isEmpty() ? JobStatus.CANCELED : JobStatus.FAILED,
            services.nowMillis(),
            job.progress().rows(),
            null,
            job.error()));
  }

  private void note(JobRun run, TtlSchedule.Result result) {
    services
        .records()
        .change(writer -> {
          var _ =
              new TtlScheduleStore(writer)
                  .update(
                      run.job().target().tableId(),
                      it -> it.jobId() != run.id() || isNoted(it, result) ? it : it.ended(result));
        });
  }

  private static boolean isNoted(TtlSchedule schedule, TtlSchedule.Result result) {
    TtlSchedule.Result last = schedule.last();
    return last != null && last.jobId() == result.jobId() && last.status() == result.status();
  }

  @Override
  public boolean isObsolete(Job job) {
    return services
        .catalog()
        .latest()
        .table(job.target().tableId())
        .map(TableDescriptor::ttl)
        .isEmpty();
  }
}
