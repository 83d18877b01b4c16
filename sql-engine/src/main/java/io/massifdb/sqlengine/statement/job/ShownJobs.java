package io.massifdb.sqlengine.statement.job;

import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.store.SchemaJob;
import io.massifdb.systemcatalog.state.StatisticsPort;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Schema changes and resumable jobs as one list, for SHOW JOBS and {@code massif_jobs}. */
public final class ShownJobs {
  private static final long NO_TABLE = -1;

  private ShownJobs() {}

  /** By id. */
  public static List<StatisticsPort.Job> all(CatalogStore catalog, Jobs jobs) {
    return Stream.concat(
            catalog.jobs().all().stream().map(ShownJobs::shown),
            jobs.all().stream().map(ShownJobs::shown))
        .sorted(Comparator.comparingLong(StatisticsPort.Job::id))
        .toList();
  }

  private static StatisticsPort.Job shown(SchemaJob job) {
    return new StatisticsPort.Job(
        job.id(),
        job.kind().name().replace('_', ' '),
        job.tableId(),
        job.indexId(),
        job.statement(),
        job.status().name().toLowerCase(Locale.ROOT),
        job.rows(),
        job.node().value(),
        job.startedMillis() * 1000,
        micros(job.finishedMillis()),
        job.error().isEmpty() ? null : job.error(),
        null);
  }

  private static StatisticsPort.Job shown(Job job) {
    return new StatisticsPort.Job(
        job.id(),
        job.kind().name(),
        NO_TABLE,
        0,
        job.description(),
        job.status().text(),
        job.progress().rows(),
        job.node(),
        job.startedMillis() * 1000,
        micros(job.finishedMillis()),
        job.error().isEmpty() ? null : job.error(),
        job.progress().fraction());
  }

  private static @Nullable Long micros(long millis) {
    return millis == 0 ? null : (Long) (millis * 1000);
  }
}
