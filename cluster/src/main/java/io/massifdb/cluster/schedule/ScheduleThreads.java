package io.massifdb.cluster.schedule;

import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.kvapi.seam.Scheduler;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Advances schedules in the background, so that one that hangs delays no other. A failure is only
/// logged, since the next round tries again. Thread-safe.
public final class ScheduleThreads {
  private static final Logger LOG = LoggerFactory.getLogger(ScheduleThreads.class);

  private final Scheduler scheduler;
  private final Jobs jobs;
  private final Set<String> advancing = ConcurrentHashMap.newKeySet();

  public ScheduleThreads(Scheduler scheduler, Jobs jobs) {
    this.scheduler = scheduler;
    this.jobs = jobs;
  }

  /// Does nothing while earlier work of this name still runs.
  public void start(String name, Runnable work) {
    if (advancing.add(name)) {
      scheduler.spawnBackground("schedule", () -> advance(name, work));
    }
  }

  private void advance(String name, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      if (jobs.isClosed() || JobErrors.isTransient(e)) {
        LOG.debug("{} not advanced", name, e);
      } else {
        LOG.warn("{} not advanced", name, e);
      }
    } finally {
      advancing.remove(name);
    }
  }
}
