package io.massifdb.backup.schedule;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.task.PeriodicTask;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the cluster's schedules while this node leads the system range. The lease only saves work:
/// [ScheduleRunner] is correct on any number of nodes at once. Each schedule advances on its own
/// thread, so that hanging storage delays no other schedule.
public final class Schedules implements AutoCloseable {
  public static final ClusterSetting<Duration> INTERVAL =
      ClusterSetting.duration(
          "backup.schedule_interval",
          Duration.ofSeconds(5),
          Duration.ofMillis(50),
          Duration.ofMinutes(1),
          "how often the cluster looks for scheduled backups that are due or have ended");

  private static final Logger LOG = LoggerFactory.getLogger(Schedules.class);

  private final BackupServices services;
  private final LeaseView lease;
  private final Scheduler scheduler;
  private final ScheduleStore store;
  private final ScheduleRunner runner;
  private final Set<Long> advancing = ConcurrentHashMap.newKeySet();
  private final PeriodicTask rounds;

  public Schedules(BackupServices services, LeaseView lease, Scheduler scheduler) {
    this.services = services;
    this.lease = lease;
    this.scheduler = scheduler;
    this.store = new ScheduleStore(services.transactions(), services.clock());
    this.runner = new ScheduleRunner(services, store);
    this.rounds =
        new PeriodicTask(
            "schedules",
            services.clock(),
            () -> services.settings().get(INTERVAL),
            this::roundIfLeader,
            e -> LOG.debug("schedules not read", e));
  }

  public void start() {
    new DestinationCheck(services).serve();
    rounds.startInBackground(scheduler);
  }

  @Override
  public void close() {
    rounds.close();
  }

  private void roundIfLeader() {
    if (lease.leaseTerm(RangeId.SYSTEM).isPresent()) {
      round();
    }
  }

  /// Advances in the background each schedule that is due or has a job.
  public void round() {
    for (Schedule schedule : store.all()) {
      boolean busy =
          schedule.state().running() != null
              || schedule.state().isDue(services.transactions().now().millis());
      if (busy && advancing.add(schedule.id())) {
        scheduler.spawnBackground("schedule", () -> advance(schedule));
      }
    }
  }

  private void advance(Schedule schedule) {
    try {
      runner.advance(schedule);
    } catch (RuntimeException e) {
      if (rounds.isClosed() || JobErrors.isTransient(e)) {
        LOG.debug("schedule not advanced: id={}", schedule.id(), e);
      } else {
        LOG.warn("schedule not advanced: id={}", schedule.id(), e);
      }
    } finally {
      advancing.remove(schedule.id());
    }
  }
}
