package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.rangestore.lease.LeaseState;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The lease checks for a maintenance request that answers from a read, without proposing a command
/// (R7).
final class UpkeepLeaseChecks {
  private UpkeepLeaseChecks() {}

  /// Returns null if this lease still serves the batch's keys, and otherwise the result to send.
  static @Nullable BatchResult unfit(Replica replica, LeaseState lease, BatchRequest batch) {
    if (!replica.leaseStates().holds(lease)) {
      return replica.notLeaseholder();
    }
    return replica.state().isFrozen()
        ? new BatchResult.Unavailable("the range is being merged")
        : replica.mismatch(batch);
  }

  /// Returns the answer once leadership in the lease's term is confirmed.
  static BatchResult of(Replica replica, LeaseState lease, Answer answer)
      throws InterruptedException {
    CompletableFuture<Boolean> leads = replica.group().confirmLeadership(lease.term());
    boolean known =
        leads.isDone()
            || replica.services().clock().await(leads, replica.settings().proposalWait());
    return known && leads.join() ? BatchResult.of(answer) : replica.notLeaseholder();
  }
}
