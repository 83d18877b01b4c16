package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.HeldLock;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.lease.Tenure;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.LeftLocks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Gives the lease to another voter, and the locks with it:
 *
 * <pre>
 * latch on the whole range   no lock is taken or given back any more
 * last command               {@link LeftLocks}; the next leader has it before it may lead
 * transfer                   from its call on nobody is served here
 * latch given back           who waited finds the lease gone and asks the next holder
 * </pre>
 *
 * When the latch is not to be had in time the lease moves without the locks: that is safe, and a
 * range that is stuck must not stay where it is stuck.
 */
final class LeaseTransfer {
  private static final Duration LATCH_BUDGET = Duration.ofSeconds(1);

  private LeaseTransfer() {}

  static CompletableFuture<Boolean> begin(Replica replica, NodeId target)
      throws InterruptedException {
    return begin(replica, target, LATCH_BUDGET);
  }

  static CompletableFuture<Boolean> begin(Replica replica, NodeId target, Duration latchBudget)
      throws InterruptedException {
    if (replica.state().descriptor().replicaOn(target).isEmpty()) {
      return replica.group().transferLeadership(target); // which refuses
    }
    Guard guard = replica.concurrency().acquire(List.of(LatchSpan.write(KeySpan.ALL)), latchBudget);
    if (guard == null) {
      return replica.group().transferLeadership(target);
    }
    try {
      leaveLocks(replica);
      return replica.group().transferLeadership(target);
    } finally {
      guard.release();
    }
  }

  /** Not waited for: the command comes before the transfer in the log or not at all. */
  private static void leaveLocks(Replica replica) {
    List<HeldLock> locks = replica.concurrency().heldLocks(KeySpan.ALL);
    Tenure tenure = replica.tenures().present();
    if (tenure == null) {
      return;
    }
    // Also when there are none, or the next lease would reclaim locks that this one took away.
    MvccWriter writer = new MvccWriter();
    new LeftLocks(tenure.term(), locks).writeTo(writer, replica.range());
    var _ =
        replica
            .proposer()
            .propose(tenure, replica.state().descriptor().epoch(), writer, Command.Effects.NONE);
  }
}
