package io.massifdb.sqlengine.ttl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.schedule.TtlSchedule;
import io.massifdb.cluster.schedule.TtlScheduleStore;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The tables that have a TTL, joined with what the cluster stores of their schedules and jobs.
///
/// @param orphans the ids of tables that have a schedule but no TTL
record TtlCensus(long nowMillis, List<TtlCensus.Entry> tables, List<Long> orphans) {
  /// @param job null unless one is unfinished
  record Entry(TableDescriptor table, TtlSchedule schedule, boolean subscribed, @Nullable Job job) {
    RowTtl ttl() {
      return requireNonNull(table.ttl());
    }

    /// Empty while no job may start.
    String wantedCron() {
      return subscribed || ttl().isPaused() ? "" : ttl().cron();
    }
  }

  static TtlCensus read(TtlServices services) {
    SortedMap<Long, TtlSchedule> schedules =
        services.records().read(it -> new TtlScheduleStore(it).all());
    // The jobs are read second, so that the job of a schedule that was read is not missed.
    Map<Long, Job> jobs = new TreeMap<>();
    for (Job job : services.jobs().unfinished()) {
      if (job.kind() == JobKind.ROW_LEVEL_TTL) {
        jobs.put(job.target().tableId(), job);
      }
    }
    Set<Long> subscribed = services.records().read(services.subscriptions()::subscribedTables);
    CatalogSnapshot catalog = services.catalog().latest();
    List<Entry> tables = new ArrayList<>();
    for (TableDescriptor table : catalog.tablesWithTtl()) {
      TtlSchedule schedule = schedules.remove(table.id());
      tables.add(
          new Entry(
              table,
              schedule == null ? TtlSchedule.idle(table.id()) : schedule,
              !subscribed.isEmpty()
                  && Each.any(
                      PartitionTree.relatives(catalog, table), it -> subscribed.contains(it.id())),
              jobs.get(table.id())));
    }
    return new TtlCensus(services.nowMillis(), tables, List.copyOf(schedules.keySet()));
  }
}
