package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.state.Applier;
import io.massifdb.rangestore.state.Command;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/// Advances an idle range's closed timestamp for a follower read, with at most one empty command
/// per interval. It refreshes the store's target first. Timestamps within the lag are not closed,
/// since that would push writers for the sake of readers that can use the leaseholder.
final class CloseExecution {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final ReentrantLock lock = new ReentrantLock();
  private final Replica replica;
  private final Applier applier;
  private long lastNanos;
  private boolean closedBefore;

  CloseExecution(Replica replica, Applier applier) {
    this.replica = replica;
    this.applier = applier;
  }

  BatchResult run(Timestamp upTo, Deadline deadline) throws InterruptedException {
    if (replica.leaseStates().current(deadline.remaining()) == null) {
      return replica.notLeaseholder();
    }
    if (!lock.tryLock()) {
      return BatchResult.done(); // another reader's command is in flight
    }
    try {
      return isReached(upTo) ? BatchResult.done() : close(upTo, deadline);
    } finally {
      lock.unlock();
    }
  }

  private BatchResult close(Timestamp upTo, Deadline deadline) throws InterruptedException {
    if (replica.services().closing().advance(deadline.remaining()).isBefore(upTo)) {
      return BatchResult.refused(Answer.Reason.INVALID, "too recent to be closed");
    }
    long now = replica.services().clock().monotonicNanos();
    if (closedBefore && now - lastNanos < INTERVAL.toNanos()) {
      replica.services().clock().sleep(INTERVAL.minusNanos(now - lastNanos));
      if (isReached(upTo)) {
        return BatchResult.done();
      }
    }
    closedBefore = true;
    lastNanos = replica.services().clock().monotonicNanos();
    LeaseState lease = replica.leaseStates().current(deadline.remaining());
    if (lease == null) {
      return replica.notLeaseholder();
    }
    return AdministrativeOutcome.await(
        replica,
        replica
            .proposer()
            .propose(
                lease,
                replica.state().descriptor().epoch(),
                new MvccWriter(),
                Command.Effects.NONE),
        deadline);
  }

  private boolean isReached(Timestamp upTo) {
    return upTo.compareTo(applier.closed()) <= 0;
  }
}
