package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.MergeStep;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.MergeChange;
import io.massifdb.rangestore.state.MergeState;
import java.util.List;

/// Rolls back an unfinished merge, from the state that the left range's leaseholder finds:
///
/// - In Preparing, it applies Abort in the left log, after which Absorb is refused.
/// - In Aborting, it thaws the right range, even if that never froze, and then applies End in the
///   left log.
///
/// It is idempotent and safe at any time, even while the merge's coordinator runs. The right range
/// still exists, because no other range can absorb it.
final class MergeRecovery {
  private final Replica replica;
  private final Deadline deadline;

  MergeRecovery(Replica replica, Deadline deadline) {
    this.replica = replica;
    this.deadline = deadline;
  }

  void run() throws InterruptedException {
    if (replica.state().merge() instanceof MergeState.Preparing(RangeId _, Timestamp attempt)) {
      apply(new MergeChange.Abort(attempt));
    }
    if (replica.state().merge() instanceof MergeState.Aborting(RangeId right, Timestamp attempt)
        && isThawed(right, attempt)) {
      apply(new MergeChange.End(attempt));
    }
  }

  private boolean isThawed(RangeId right, Timestamp attempt) {
    Request thaw =
        new Request.Upkeep.Merging(
            replica.state().span().end(), replica.range(), right, attempt, MergeStep.THAW);
    return replica.services().sender().send(thaw, deadline.remainingAtLeast(Replica.THAW_BUDGET))
        instanceof Answer.Done;
  }

  private void apply(MergeChange change) throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(replica.settings().proposalWait());
    BatchResult result =
        lease == null
            ? replica.notLeaseholder()
            : AdministrativeOutcome.await(
                replica,
                replica
                    .proposer()
                    .propose(
                        lease,
                        replica.state().descriptor().epoch(),
                        new MvccWriter(),
                        Command.Effects.merge(change)),
                deadline);
    Replica.LOG.debug("merge taken back: {} {} {}", replica.range(), change, List.of(result));
  }
}
