package io.massifdb.server.metrics;

import io.massifdb.backup.schedule.Schedule;
import io.massifdb.backup.schedule.ScheduleHealth;
import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import java.util.Collections;
import java.util.List;

/// The cluster's backup schedules by their health. Every role may see these counts.
public record ScheduleCounts(long total, long paused, long failing, long overdue, long notCleanedUp)
    implements MetricSource {
  static ScheduleCounts of(List<Schedule> schedules, long nowMillis) {
    List<ScheduleHealth> health =
        schedules.stream().map(it -> ScheduleHealth.of(it.state(), nowMillis)).toList();
    return new ScheduleCounts(
        schedules.size(),
        Collections.frequency(health, ScheduleHealth.PAUSED),
        Collections.frequency(health, ScheduleHealth.FAILING),
        Collections.frequency(health, ScheduleHealth.OVERDUE),
        schedules.stream()
            .filter(it -> !it.state().paused() && !it.state().cleanupError().isEmpty())
            .count());
  }

  @Override
  public void report(Scrape scrape) {
    scrape.gauge("massif_backup_schedules", "Backup schedules of the cluster", total);
    scrape.gauge("massif_backup_schedules_paused", "Schedules that are paused", paused);
    scrape.gauge(
        "massif_backup_schedules_failing",
        "Active schedules whose last run did not succeed",
        failing);
    scrape.gauge(
        "massif_backup_schedules_overdue",
        "Other active schedules whose next run is over 5 minutes late",
        overdue);
    scrape.gauge(
        "massif_backup_schedules_cleanup_failing",
        "Active schedules that could not delete their old backups",
        notCleanedUp);
  }
}
