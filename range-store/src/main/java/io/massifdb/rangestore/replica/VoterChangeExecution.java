package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.raft.PeerProgress;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.lease.LeaseTargets;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.MergeState;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Takes the steps of a [VoterChange] on the leaseholder, until it is done or the request times
/// out. A retry continues from there.
///
/// Each step is one log entry with the membership change and the next descriptor. Commands
/// evaluated before it carry the old epoch and are evaluated again. The leaseholder never removes
/// itself: it transfers the lease, and the next leaseholder continues.
final class VoterChangeExecution {
  private static final Backoff POLL = Backoff.constant("voter-change", Duration.ofMillis(20));

  /// A new member that is silent for this long counts as dead, and the request is refused.
  private static final Duration SILENCE = Duration.ofSeconds(20);

  private final Replica replica;
  private final Request.Upkeep.ChangeVoters request;
  private final Deadline deadline;

  /// The applied index at the previous check. A learner that has reached it counts as caught up.
  private long caughtUpFrom = Long.MAX_VALUE;

  private @Nullable Deadline silence;

  VoterChangeExecution(Replica replica, Request.Upkeep.ChangeVoters request, Deadline deadline) {
    this.replica = replica;
    this.request = request;
    this.deadline = deadline;
  }

  BatchResult run() throws InterruptedException {
    while (true) {
      LeaseState lease = replica.leaseStates().current(deadline.remaining());
      if (lease == null) {
        return replica.notLeaseholder();
      }
      BatchResult end = isUnsettled() ? null : step(lease);
      if (end != null) {
        return end;
      }
      if (deadline.hasPassed()) {
        return BatchResult.refused(
            Answer.Reason.DEADLINE, "the replica change of the range has not finished");
      }
      POLL.pause(replica.services().clock());
    }
  }

  private boolean isUnsettled() {
    return replica.group().configuration().isJoint()
        || !(replica.state().merge() instanceof MergeState.None);
  }

  /// Returns null if the caller should check again shortly.
  private @Nullable BatchResult step(LeaseState lease) throws InterruptedException {
    RangeDescriptor range = replica.state().descriptor();
    return switch (VoterChange.next(range, request, replica.services().node())) {
      case VoterChange.Done _ -> BatchResult.done();
      case VoterChange.Refused(String reason) -> BatchResult.refused(Answer.Reason.INVALID, reason);
      case VoterChange.HandOver(List<ReplicaDescriptor> candidates) -> handOver(candidates);
      case VoterChange.AddLearners(RangeDescriptor next) -> change(lease, range, next);
      case VoterChange.Settle(RangeDescriptor next, List<ReplicaDescriptor> learners) ->
          areUp(learners) && hasQuorum(next) ? change(lease, range, next) : areSilent(learners);
    };
  }

  private @Nullable BatchResult change(
      LeaseState lease, RangeDescriptor range, RangeDescriptor next) throws InterruptedException {
    var proposal =
        replica
            .proposer()
            .changeReplicas(
                lease,
                range.epoch(),
                VoterChange.between(range, next),
                Command.Effects.members(next));
    BatchResult result = AdministrativeOutcome.await(replica, proposal, deadline);
    Replica.LOG.debug("members: {} to {}: {}", range, next.replicas(), result);
    return null; // the next step reads the outcome from the descriptor
  }

  private boolean areUp(List<ReplicaDescriptor> learners) {
    long before = caughtUpFrom;
    caughtUpFrom = replica.group().appliedIndex();
    SortedMap<Long, PeerProgress> progress = replica.group().progress();
    return learners.stream()
        .map(learner -> progress.get(learner.replicaId()))
        .allMatch(peer -> peer != null && isUp(peer) && peer.match() >= before);
  }

  /// Whether a majority of the next voters is up. A remaining voter may be down or far behind.
  private boolean hasQuorum(RangeDescriptor next) {
    SortedMap<Long, PeerProgress> progress = replica.group().progress();
    long up =
        next.replicas().stream()
            .filter(voter ->
                voter.node().equals(replica.services().node())
                    || isUp(progress.get(voter.replicaId())))
            .count();
    return up > next.replicas().size() / 2;
  }

  private static boolean isUp(@Nullable PeerProgress peer) {
    return peer != null && peer.recentlyActive() && peer.state() == PeerProgress.State.REPLICATE;
  }

  /// Returns a refusal once a new member has been silent for too long, and otherwise null.
  private @Nullable BatchResult areSilent(List<ReplicaDescriptor> learners) {
    SortedMap<Long, PeerProgress> progress = replica.group().progress();
    boolean alive =
        learners.stream()
            .map(learner -> progress.get(learner.replicaId()))
            .allMatch(peer -> peer != null && peer.recentlyActive());
    Deadline since = silence;
    if (alive) {
      silence = null;
    } else if (since == null) {
      silence = Deadline.in(replica.services().clock(), SILENCE);
    } else if (since.hasPassed()) {
      return BatchResult.refused(Answer.Reason.DEADLINE, "a new member does not answer");
    }
    return null;
  }

  private @Nullable BatchResult handOver(List<ReplicaDescriptor> candidates)
      throws InterruptedException {
    NodeId target = LeaseTargets.best(candidates, replica.group().progress()).node();
    if (!LeaseTransfer.keepsUp(replica, target, deadline)) {
      return null;
    }
    var moved = LeaseTransfer.begin(replica, target);
    if (!replica.services().clock().await(moved, deadline.remaining()) || !moved.join()) {
      return new BatchResult.Unavailable("the lease does not move to " + target);
    }
    return new BatchResult.NotLeaseholder(target, replica.state().descriptor());
  }
}
