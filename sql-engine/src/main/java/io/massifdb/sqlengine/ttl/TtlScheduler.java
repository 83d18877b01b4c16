package io.massifdb.sqlengine.ttl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.cluster.job.Pauses;
import io.massifdb.cluster.schedule.ScheduleThreads;
import io.massifdb.cluster.schedule.TtlSchedule;
import io.massifdb.cluster.schedule.TtlScheduleStore;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/// Starts the jobs of the tables that are due, those that have waited longest first.
///
/// One transaction stores the job and moves the next run time, and only if the schedule is
/// unchanged since it was read. So a table has at most one job, whichever nodes try.
final class TtlScheduler {
  private static final int SCHEDULES_AT_ONCE = 100;

  /// Most jobs end within moments, so a table that finds no room does not wait for the next round.
  private static final Backoff ROOM =
      Backoff.exponential("ttl-room", Duration.ofMillis(5), Duration.ofMillis(500));

  private static final int LOOKS_FOR_ROOM = 12;

  private final TtlServices services;
  private final ScheduleThreads threads;

  /// Whether this node has seen schedules, which it must remove after the last TTL is gone.
  private volatile boolean seenAny;

  TtlScheduler(TtlServices services) {
    this.services = services;
    this.threads = new ScheduleThreads(services.scheduler(), services.jobs());
  }

  void round() {
    if (seenAny || !services.catalog().latest().tablesWithTtl().isEmpty()) {
      threads.start("TTL schedules", this::advance);
    }
  }

  private void advance() {
    for (TtlSchedule due : dueSchedules()) {
      if (!services.settings().get(TtlSettings.ENABLED) || !startWhenThereIsRoom(due)) {
        return;
      }
    }
  }

  /// Makes the stored schedules follow the catalog, and returns those that are due.
  private List<TtlSchedule> dueSchedules() {
    TtlCensus census = TtlCensus.read(services);
    long now = census.nowMillis();
    seenAny = !census.tables().isEmpty() || !census.orphans().isEmpty();
    inChunks(census.orphans(), TtlScheduleStore::remove);
    inChunks(
        Each.filter(census.tables(), it -> !it.schedule().cron().equals(it.wantedCron())),
        (store, it) -> {
          var _ = store.update(it.table().id(), stored -> stored.following(it.wantedCron(), now));
        });
    return census.tables().stream()
        .filter(it -> it.job() == null && it.schedule().cron().equals(it.wantedCron()))
        .map(TtlCensus.Entry::schedule)
        .filter(it -> it.isDue(now))
        .sorted(Comparator.comparingLong(TtlSchedule::nextRunMillis))
        .toList();
  }

  private <T> void inChunks(List<T> items, BiConsumer<TtlScheduleStore, T> change) {
    for (int from = 0; from < items.size(); from += SCHEDULES_AT_ONCE) {
      List<T> chunk = items.subList(from, Math.min(items.size(), from + SCHEDULES_AT_ONCE));
      services
          .records()
          .change(writer -> chunk.forEach(it -> change.accept(new TtlScheduleStore(writer), it)));
    }
  }

  /// Returns false if the running jobs leave no room.
  private boolean startWhenThereIsRoom(TtlSchedule due) {
    for (int look = 1; look <= LOOKS_FOR_ROOM; look++) {
      long running =
          services.jobs().unfinished().stream()
              .filter(it -> it.kind() == JobKind.ROW_LEVEL_TTL && it.status() != JobStatus.PAUSED)
              .count();
      if (running < services.settings().get(TtlSettings.CONCURRENCY)) {
        start(due);
        return true;
      }
      Pauses.pause(services.clock(), ROOM, look);
    }
    return false;
  }

  private void start(TtlSchedule seen) {
    CatalogSnapshot catalog = services.catalog().latest();
    TableDescriptor table = catalog.table(seen.tableId()).orElse(null);
    RowTtl ttl = table == null ? null : table.ttl();
    if (table == null || ttl == null || ttl.isPaused()) {
      return;
    }
    long now = services.nowMillis();
    TtlSchedule stored =
        services
            .records()
            .write(writer -> {
              TtlScheduleStore store = new TtlScheduleStore(writer);
              return store.update(
                  table.id(),
                  schedule -> {
                    if (!schedule.equals(seen)) {
                      return schedule;
                    }
                    TtlSchedule next = seen.started(store.newJobId(), now);
                    services.jobs().create(writer, TtlJob.definition(next, table, catalog));
                    return next;
                  });
            });
    // This does nothing if another node was first.
    services.jobs().adopt(stored.jobId());
  }
}
