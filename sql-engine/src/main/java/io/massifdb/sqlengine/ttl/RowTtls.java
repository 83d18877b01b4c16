package io.massifdb.sqlengine.ttl;

import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.cluster.schedule.TtlSchedule;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.state.TtlStatus;
import java.util.List;

/// Row-level TTL on one node. Thread-safe.
public final class RowTtls {
  private final TtlServices services;
  private final TtlCounters counters = new TtlCounters();
  private final TtlScheduler scheduler;

  public RowTtls(TtlServices services) {
    this.services = services;
    this.scheduler = new TtlScheduler(services);
    services.jobs().register(JobKind.ROW_LEVEL_TTL, new TtlJob(services, counters));
  }

  /// Starts in the background the jobs that are due.
  public void round() {
    scheduler.round();
  }

  public TtlCounters counters() {
    return counters;
  }

  /// Returns the state of each table that has a TTL. It blocks, unless there is none.
  public List<TtlStatus> statuses() {
    if (services.catalog().latest().tablesWithTtl().isEmpty()) {
      return List.of();
    }
    TtlCensus census = TtlCensus.read(services);
    return Each.map(census.tables(), it -> status(it, census.nowMillis()));
  }

  private TtlStatus status(TtlCensus.Entry entry, long nowMillis) {
    TtlSchedule schedule = entry.schedule();
    boolean scheduled = !entry.wantedCron().isEmpty();
    Job job = entry.job();
    TtlSchedule.Result last = schedule.last();
    return new TtlStatus(
        schedule.tableId(),
        state(entry),
        scheduled && schedule.cron().equals(entry.wantedCron())
            ? (Long) schedule.nextRunMillis()
            : null,
        scheduled ? (Long) schedule.lagMillis(nowMillis) : null,
        job == null ? null : (Long) job.id(),
        last == null
            ? null
            : new TtlStatus.LastJob(
                last.jobId(),
                last.status().text(),
                last.finishedMillis(),
                last.rowsDeleted(),
                last.rowsLeft(),
                last.status() == JobStatus.FAILED ? last.error() : null));
  }

  private TtlStatus.State state(TtlCensus.Entry entry) {
    if (entry.subscribed()) {
      return TtlStatus.State.SUBSCRIBED;
    }
    if (entry.ttl().isPaused()) {
      return TtlStatus.State.PAUSED;
    }
    if (!services.settings().get(TtlSettings.ENABLED)) {
      return TtlStatus.State.DISABLED;
    }
    return entry.job() == null ? TtlStatus.State.SCHEDULED : TtlStatus.State.RUNNING;
  }
}
