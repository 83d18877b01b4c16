package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.HeldLock;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.HandedOverLocks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Transfers the lease and its locks to another voter:
///
/// - It latches the whole range, so that no lock is taken or released.
/// - It proposes the exact counters ([CounterWriteBack]) and the [HandedOverLocks], which the next
///   leader applies before it serves.
/// - It starts the leadership transfer, after which this replica serves nothing.
/// - It releases the latch when the transfer has ended, and waiting requests retry at the next
///   leaseholder. If the transfer was refused, it first withdraws the handed-over locks.
///
/// If the latch is not available in time, the lease moves without either. That is safe, and lets a
/// stuck range move.
final class LeaseTransfer {
  private static final Duration LATCH_BUDGET = Duration.ofSeconds(1);

  /// This is shorter than the election timeout, which Raft allows the target to catch up.
  private static final Duration LAG_MAX = Duration.ofMillis(500);

  private static final Backoff POLL = Backoff.constant("lease-target", Duration.ofMillis(2));

  private LeaseTransfer() {}

  /// Returns whether the target soon has all that the range has applied. Ask before a transfer that
  /// can wait, because one that fails stops the range until after an election.
  static boolean keepsUp(Replica replica, NodeId target, Deadline deadline)
      throws InterruptedException {
    Clock clock = replica.services().clock();
    LeaseState lease = replica.leaseStates().present();
    if (lease != null) {
      // In an idle range, only a new entry tells a dead replica from one that is up to date.
      RangeEpoch epoch = replica.state().descriptor().epoch();
      var empty = replica.proposer().propose(lease, epoch, new MvccWriter(), Command.Effects.NONE);
      var _ = clock.await(empty, deadline.remainingUpTo(LAG_MAX));
    }
    long applied = replica.group().appliedIndex();
    Deadline lag = Deadline.in(clock, deadline.remainingUpTo(LAG_MAX));
    while (!has(replica, target, applied)) {
      if (lag.hasPassed() || !replica.group().isLeader()) {
        return false;
      }
      POLL.pause(clock);
    }
    return true;
  }

  private static boolean has(Replica replica, NodeId node, long index) {
    return replica
        .state()
        .descriptor()
        .replicaOn(node)
        .map(it -> replica.group().progress().get(it.replicaId()))
        .filter(peer -> peer.match() >= index)
        .isPresent();
  }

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
    CompletableFuture<Boolean> moved = null;
    try {
      CompletableFuture<?> counters = CounterWriteBack.propose(replica, KeySpan.ALL);
      LeaseState lease = leaveLocks(replica);
      moved = replica.group().transferLeadership(target);
      var _ =
          moved
              .thenCompose(done ->
                  done || lease == null
                      ? CompletableFuture.completedFuture(null)
                      : takeLocksBack(replica, lease))
              .runAfterBoth(counters, () -> {})
              .whenComplete((_, _) -> guard.release());
      return moved;
    } finally {
      if (moved == null) {
        guard.release();
      }
    }
  }

  /// Does not wait for the command, which either precedes the transfer in the log or is never
  /// applied. Returns the lease whose locks it carries, or null if there is none.
  private static @Nullable LeaseState leaveLocks(Replica replica) {
    List<HeldLock> locks = replica.concurrency().heldLocks(KeySpan.ALL);
    LeaseState lease = replica.leaseStates().present();
    if (lease != null) {
      // Written even if there are no locks, or the next lease would reclaim locks that this one
      // revoked.
      MvccWriter writer = new MvccWriter();
      new HandedOverLocks(lease.term(), locks).writeTo(writer, replica.range());
      var _ = propose(replica, lease, writer);
    }
    return lease;
  }

  private static CompletableFuture<ProposalOutcome> takeLocksBack(
      Replica replica, LeaseState lease) {
    MvccWriter writer = new MvccWriter();
    HandedOverLocks.withdraw(writer, replica.range());
    return propose(replica, lease, writer);
  }

  private static CompletableFuture<ProposalOutcome> propose(
      Replica replica, LeaseState lease, MvccWriter writer) {
    return replica
        .proposer()
        .propose(lease, replica.state().descriptor().epoch(), writer, Command.Effects.NONE);
  }
}
