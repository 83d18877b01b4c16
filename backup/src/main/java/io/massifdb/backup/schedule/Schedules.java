package io.massifdb.backup.schedule;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.cluster.schedule.ScheduleThreads;
import io.massifdb.kvapi.seam.Scheduler;

/// Advances the cluster's backup schedules. [ScheduleRunner] is correct on any number of nodes at
/// once. Each schedule advances on its own thread, so that hanging storage delays no other
/// schedule.
public final class Schedules {
  private final BackupServices services;
  private final ScheduleThreads threads;
  private final ScheduleStore store;
  private final ScheduleRunner runner;

  public Schedules(BackupServices services, Scheduler scheduler) {
    this.services = services;
    this.threads = new ScheduleThreads(scheduler, services.jobs());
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
      if (schedule.state().running() != null
          || schedule.state().isDue(services.transactions().now().millis())) {
        threads.start("backup schedule " + schedule.id(), () -> runner.advance(schedule));
      }
    }
  }
}
