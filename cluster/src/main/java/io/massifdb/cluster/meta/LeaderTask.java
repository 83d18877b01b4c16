package io.massifdb.cluster.meta;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work that one node of the cluster does now and then: the one that leads the system range. A round
 * that fails is tried again after the next pause; two nodes may work at once while the lease moves.
 */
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

  /** A round under way should end soon. */
  public boolean isClosed() {
    return task.isClosed();
  }

  @Override
  public void close() {
    task.close();
  }
}
