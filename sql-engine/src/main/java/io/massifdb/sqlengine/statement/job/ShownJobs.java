package io.massifdb.sqlengine.statement.job;

import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.state.StatisticsPort;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Describes jobs for SHOW JOBS and `massif_jobs`.
public final class ShownJobs {

  private ShownJobs() {}

  public static List<StatisticsPort.Job> all(Jobs jobs) {
    return Each.map(jobs.all(), it -> shown(it, jobs));
  }

  private static StatisticsPort.Job shown(Job job, Jobs jobs) {
    boolean onIndex = job.kind().isOnIndex();
    // The result of an index job is a remark, and such a job does not know its fraction.
    String error = job.error() + (onIndex ? new String(job.result(), StandardCharsets.UTF_8) : "");
    return new StatisticsPort.Job(
        job.id(),
        job.kind().text(),
        job.target().tableId(),
        job.target().indexId(),
        job.description(),
        job.status().text(),
        job.progress().rows(),
        job.node(),
        job.startedMillis() * 1000,
        micros(job.finishedMillis()),
        error.isEmpty() ? null : error,
        onIndex ? null : (Double) job.progress().fraction(),
        job.dueMillis() == 0 ? null : (Double) (jobs.lagMillis(job) / 1000.0));
  }

  private static @Nullable Long micros(long millis) {
    return millis == 0 ? null : (Long) (millis * 1000);
  }
}
