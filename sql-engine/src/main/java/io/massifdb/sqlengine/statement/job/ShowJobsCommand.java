package io.massifdb.sqlengine.statement.job;

import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.systemcatalog.state.StatisticsPort;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// SHOW JOBS: lists the jobs that the user may see.
public final class ShowJobsCommand {
  private final Jobs jobs;
  private final TextRows rows;
  private final SessionUser user;

  public ShowJobsCommand(Jobs jobs, TextRows rows, SessionUser user) {
    this.jobs = jobs;
    this.rows = rows;
    this.user = user;
  }

  public static List<Column> columns() {
    return List.of(
        TextRows.column("id"),
        TextRows.column("type"),
        TextRows.column("statement"),
        TextRows.column("status"),
        TextRows.column("rows"),
        TextRows.column("node"),
        TextRows.column("started"),
        TextRows.column("finished"),
        TextRows.column("error"),
        TextRows.column("fraction_completed"),
        TextRows.column("lag_seconds"));
  }

  public void run(boolean describeRows) {
    rows.describe(columns(), describeRows);
    Rights rights = user.rights();
    for (StatisticsPort.Job job : ShownJobs.all(jobs)) {
      if (!Authorizer.maySeeJob(rights, job.tableId())) {
        continue;
      }
      rows.row(
          Long.toString(job.id()),
          job.kind(),
          job.statement(),
          job.status(),
          Long.toString(job.rows()),
          Long.toString(job.nodeId()),
          time(job.startedMicros()),
          time(job.finishedMicros()),
          Objects.toString(job.error(), ""),
          Objects.toString(job.fraction(), ""),
          Objects.toString(job.lagSeconds(), ""));
    }
  }

  private static String time(@Nullable Long micros) {
    return micros == null ? "" : Instant.ofEpochMilli(micros / 1000).toString();
  }
}
