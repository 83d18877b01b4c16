package io.massifdb.server.metrics;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.backup.export.BackupSettings;
import io.massifdb.backup.schedule.Schedule;
import io.massifdb.backup.schedule.ScheduleStore;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The cluster's last successful backup and its schedules, which every node reports alike.
public final class BackupMetrics implements MetricSource {
  private final BackupServices services;
  private final Polled<ScheduleCounts> schedules;

  /// Reported only by nodes that know of a successful backup.
  public record LastBackup(long millis) implements MetricSource {
    @Override
    public void report(Scrape scrape) {
      scrape.gauge(
          "massif_backup_last_success_timestamp_seconds",
          "When a backup last succeeded, by hand or by a schedule. Absent before the first",
          millis / 1000);
    }
  }

  public BackupMetrics(BackupServices services) {
    this.services = services;
    this.schedules = new Polled<>("backup-metrics", services.clock(), this::read);
  }

  private ScheduleCounts read() {
    services.jobs().readLastSuccess(JobKind.BACKUP);
    List<Schedule> all = new ScheduleStore(services.transactions()).all();
    return ScheduleCounts.of(all, all.isEmpty() ? 0 : services.transactions().now().millis());
  }

  /// Each reading also brings [#lastSuccessMillis] up to date.
  public Polled<ScheduleCounts> schedules() {
    return schedules;
  }

  /// Null means that no backup has ever succeeded only if [#schedules] had a reading before this
  /// call. A time that the node once knew stays, since it is needed most when the quorum is lost.
  public @Nullable Long lastSuccessMillis() {
    return services.jobs().counts().lastSuccessMillis(JobKind.BACKUP);
  }

  /// Zero if the operator wants no warning.
  public Duration alertAge() {
    return services.settings().get(BackupSettings.ALERT_AGE);
  }

  @Override
  public void report(Scrape scrape) {
    ScheduleCounts counts = schedules.current().orElse(null);
    Long last = lastSuccessMillis();
    if (last != null) {
      new LastBackup(last).report(scrape);
    }
    if (last != null || counts != null) {
      scrape.flag(
          "massif_backup_ever_succeeded",
          "0 until the cluster's first backup has succeeded",
          last != null);
    }
    if (counts != null) {
      counts.report(scrape);
    }
    if (services.settings().isLoaded()) {
      scrape.gauge(
          "massif_backup_alert_age_seconds",
          "The cluster setting backup.alert_age",
          alertAge().toMillis() / 1000.0);
    }
  }
}
