package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.KeptHistory;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.services.StoreServices;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.RangeState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Orders the announcements of holds and the raises of a range's garbage collection threshold. Both
/// take one latch, and a raise keeps it until its command is applied. So an announcement either
/// sees the raised threshold, or moves the [HoldFence] before the raise looks at it.
final class HistoryGuard {
  private final Replica replica;

  HistoryGuard(Replica replica) {
    this.replica = replica;
  }

  BatchResult keep(BatchRequest batch, Request.Upkeep.KeepHistory keep, Deadline deadline)
      throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(deadline.remaining());
    if (lease == null) {
      return replica.notLeaseholder();
    }
    Guard guard = latch(deadline.remaining());
    if (guard == null) {
      return new BatchResult.Unavailable("the deadline passed while waiting for the latch");
    }
    Answer answer;
    try {
      lease.holds().raise(keep.heldSince());
      answer =
          keep.at().isBefore(replica.state().gcThreshold())
              ? new Answer.Refused(
                  Answer.Reason.TOO_OLD,
                  "timestamp " + keep.at() + " is below the garbage collection threshold")
              : new Answer.Done();
      BatchResult unfit = UpkeepLeaseChecks.unfit(replica, lease, batch);
      if (unfit != null) {
        return unfit;
      }
    } finally {
      guard.release();
    }
    return UpkeepLeaseChecks.of(replica, lease, answer);
  }

  /// Proposes thresholds that were chosen for `span` from the holds known at `knownAt`.
  ///
  /// @return null if a hold may have been added since, or the range has grown
  @Nullable CompletableFuture<ProposalOutcome> raise(
      LeaseState lease, Command.Effects thresholds, KeySpan span, Timestamp knownAt)
      throws InterruptedException {
    Guard guard = latch(replica.settings().proposalWait());
    if (guard == null) {
      return null;
    }
    CompletableFuture<ProposalOutcome> proposal = null;
    try {
      RangeDescriptor range = replica.state().descriptor();
      if (lease.holds().admits(knownAt) && span.contains(range.span())) {
        proposal = replica.proposer().propose(lease, range.epoch(), new MvccWriter(), thresholds);
      }
      return proposal;
    } finally {
      if (proposal == null) {
        guard.release();
      } else {
        var _ = proposal.whenComplete((_, _) -> guard.release());
      }
    }
  }

  /// Reads which history must be kept. Returns null if that cannot be learned in time.
  @Nullable KeptHistory kept(Duration budget) {
    StoreServices services = replica.services();
    return services.settings().isLoaded()
        ? services.history().keepers().kept(services.timestamps().allocate(budget), budget)
        : null;
  }

  /// Reads the kept history for [#allowsMerge], or returns null if both thresholds are equal.
  @Nullable KeptHistory keptForMerge(RangeState right, Duration budget) {
    return replica.state().gcThreshold().equals(right.gcThreshold()) ? null : kept(budget);
  }

  /// A merge gives both sides the higher threshold, so the retention and holds of the lower side
  /// must allow it.
  boolean allowsMerge(LeaseState lease, RangeState right, @Nullable KeptHistory kept) {
    RangeState left = replica.state();
    if (left.gcThreshold().equals(right.gcThreshold())) {
      return true;
    }
    KeySpan lower = left.gcThreshold().isBefore(right.gcThreshold()) ? left.span() : right.span();
    return kept != null
        && lease.holds().admits(kept.knownAt())
        && replica
            .services()
            .history()
            .allows(kept, lower, Timestamp.max(left.gcThreshold(), right.gcThreshold()));
  }

  private @Nullable Guard latch(Duration budget) throws InterruptedException {
    return replica
        .concurrency()
        .acquire(List.of(LatchSpan.write(LocalKeys.rangeState(replica.range()))), budget);
  }
}
