package io.massifdb.cluster.meta;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A periodic task that runs on the leaseholder of the system range. A failed round is retried
/// after the next pause. Two nodes may run it at once while the lease moves.
public final class LeaderTask implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderTask.class);

  private final PeriodicTask task;

  public LeaderTask(String name, Clock clock, LeaseView lease, Duration pause, Runnable round) {
    PeriodicTask.Step ifLeader =
        () -> {
          if (lease.leaseTerm(RangeId.SYSTEM).isPresent()) {
            round.run();
          }
        };
    task =
        new PeriodicTask(
            name, clock, () -> pause, ifLeader, e -> LOG.debug("not done for now: {}", name, e));
  }

  public void start(Scheduler scheduler) {
    task.startInBackground(scheduler);
  }

  /// A running round should end soon once this is true.
  public boolean isClosed() {
    return task.isClosed();
  }

  @Override
  public void close() {
    task.close();
  }
}
