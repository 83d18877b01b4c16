package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.lease.CounterWindows;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.state.Command;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Replicates the exact entries of a lease's [CounterWindows], so that the end of the lease leaves
/// no gap. A write-back that fails leaves only that gap.
final class CounterWriteBack {
  private CounterWriteBack() {}

  /// The caller holds a write latch on the span until the result is complete.
  static CompletableFuture<?> propose(Replica replica, KeySpan span) {
    LeaseState lease = replica.leaseStates().present();
    MvccWriter writer = new MvccWriter();
    if (lease != null) {
      lease.counters().writeBack(span, replica.reader(), writer);
    }
    return lease == null || writer.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : replica
            .proposer()
            .propose(lease, replica.state().descriptor().epoch(), writer, Command.Effects.NONE);
  }

  /// Latches the windows, writes them back, and waits for that within the budget.
  static void run(Replica replica, Duration budget) throws InterruptedException {
    LeaseState lease = replica.leaseStates().present();
    KeySpan span = lease == null ? null : lease.counters().span();
    if (span == null) {
      return;
    }
    Deadline deadline = Deadline.in(replica.services().clock(), budget);
    Guard guard = replica.concurrency().acquire(List.of(LatchSpan.write(span)), budget);
    if (guard == null) {
      return;
    }
    CompletableFuture<?> written = CompletableFuture.completedFuture(null);
    try {
      written = propose(replica, span);
    } finally {
      var _ = written.whenComplete((_, _) -> guard.release());
    }
    var _ = deadline.clock().await(written, deadline.remaining());
  }

  /// Nothing else ends the windows of counters that are no longer used.
  static void runIfFull(Replica replica, Deadline deadline) throws InterruptedException {
    LeaseState lease = replica.leaseStates().present();
    if (lease != null && lease.counters().isFull()) {
      run(replica, deadline.remaining());
    }
  }
}
