package io.massifdb.backup.schedule;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.kvapi.seam.Scheduler;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Advances the cluster's backup schedules. [ScheduleRunner] is correct on any number of nodes at
/// once. Each schedule advances on its own thread, so that hanging storage delays no other
/// schedule.
public final class Schedules {
  private static final Logger LOG = LoggerFactory.getLogger(Schedules.class);

  private final BackupServices services;
  private final Scheduler scheduler;
  private final ScheduleStore store;
  private final ScheduleRunner runner;
  private final Set<Long> advancing = ConcurrentHashMap.newKeySet();

  public Schedules(BackupServices services, Scheduler scheduler) {
    this.services = services;
    this.scheduler = scheduler;
    this.store = new ScheduleStore(services.transactions());
    this.runner = new ScheduleRunner(services, store);
  }

  /// Lets other nodes check destinations from this one.
  public void serve() {
    new DestinationCheck(services).serve();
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
      if (services.jobs().isClosed() || JobErrors.isTransient(e)) {
        LOG.debug("schedule not advanced: id={}", schedule.id(), e);
      } else {
        LOG.warn("schedule not advanced: id={}", schedule.id(), e);
      }
    } finally {
      advancing.remove(schedule.id());
    }
  }
}
