package io.massifdb.cluster.schedule;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.kvapi.task.PeriodicTask;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Looks for due work of all kinds while this node leads the system range. The lease only saves
/// work: each round must be correct on any number of nodes at once.
public final class ScheduleRounds implements AutoCloseable {
  public static final ClusterSetting<Duration> INTERVAL =
      ClusterSetting.duration(
          "backup.schedule_interval",
          Duration.ofSeconds(5),
          Duration.ofMillis(50),
          Duration.ofMinutes(1),
          "how often the cluster looks for scheduled backups and TTL jobs that are due or have"
              + " ended");

  private static final Logger LOG = LoggerFactory.getLogger(ScheduleRounds.class);

  private final PeriodicTask task;

  /// @param rounds start what is due, and leave all that may take long to other threads
  public ScheduleRounds(
      Clock clock, ClusterSettings settings, LeaseView lease, List<Runnable> rounds) {
    PeriodicTask.Step ifLeader =
        () -> {
          if (lease.leaseTerm(RangeId.SYSTEM).isPresent()) {
            rounds.forEach(Runnable::run);
          }
        };
    task =
        new PeriodicTask(
            "schedules",
            clock,
            () -> settings.get(INTERVAL),
            ifLeader,
            e -> LOG.debug("schedules not read", e));
  }

  public void start(Scheduler scheduler) {
    task.startInBackground(scheduler);
  }

  @Override
  public void close() {
    task.close();
  }
}
