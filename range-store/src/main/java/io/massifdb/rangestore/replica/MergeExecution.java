package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.MergeStep;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.KeptHistory;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.HeldLock;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.concurrency.PreparedLock;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.HandedOverLocks;
import io.massifdb.rangestore.state.MergeChange;
import io.massifdb.rangestore.state.MergeState;
import io.massifdb.rangestore.state.RangeState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Merges the range with its right neighbour (R11). It runs on the left range's leaseholder, in
/// five steps:
///
/// - Probe: every node must have replicas of both ranges.
/// - Prepare: a command in the left log records the attempt.
/// - Freeze: a command in the right log, under an exclusive latch, stops that range from serving.
/// - Confirm: every node makes the preparation and the freeze durable in its engine.
/// - Absorb: a command in the left log, under an exclusive latch, applies only while the merge is
///   prepared. The right span counts as read at a timestamp allocated after the freeze (scenario
///   F22).
///
/// [MergeRecovery] rolls back a merge that fails before Absorb is proposed, here or at a later
/// leaseholder.
final class MergeExecution {
  /// Limits how long an unresponsive node can keep the right side frozen.
  private static final Duration FROZEN_MAX = Duration.ofSeconds(3);

  private static final Duration NODE_BUDGET = Duration.ofSeconds(2);

  private final Replica replica;
  private final RangeDescriptor left;
  private final RangeDescriptor right;
  private final Timestamp attempt;
  private final Deadline deadline;

  /// Whether the boundary was a manual split point when the merge was decided.
  private final boolean wasKept;

  private MergeExecution(
      Replica replica,
      RangeDescriptor left,
      RangeDescriptor right,
      Timestamp attempt,
      boolean wasKept,
      Deadline deadline) {
    this.replica = replica;
    this.left = left;
    this.right = right;
    this.attempt = attempt;
    this.deadline = deadline;
    this.wasKept = wasKept;
  }

  static BatchResult run(Replica replica, Deadline deadline) throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(deadline.remaining());
    if (lease == null) {
      return replica.notLeaseholder();
    }
    if (!(replica.state().merge() instanceof MergeState.None)) {
      return new BatchResult.Unavailable("another merge is under way");
    }
    RangeDescriptor left = replica.state().descriptor();
    RangeDescriptor right = replica.host().rightOf(left).orElse(null);
    if (right == null || !MergeFit.fits(left, right)) {
      return BatchResult.refused(
          Answer.Reason.INVALID, "the range has no right neighbour on the same nodes");
    }
    if (replica.group().configuration().isJoint()) {
      return new BatchResult.Unavailable("a replica change of the range is in progress");
    }
    // This is checked again after the freeze. Checking now avoids a pointless freeze.
    RangeState other = replica.host().replicaOf(right.id()).map(Replica::state).orElse(null);
    HistoryGuard history = replica.historyGuard();
    if (other != null
        && !history.allowsMerge(lease, other, history.keptForMerge(other, deadline.remaining()))) {
      return historyIsKept();
    }
    Timestamp attempt = replica.services().timestamps().allocate(deadline.remaining());
    return new MergeExecution(
            replica, left, right, attempt, other != null && other.kept(), deadline)
        .merge(lease);
  }

  private static BatchResult historyIsKept() {
    return BatchResult.refused(
        Answer.Reason.INVALID, "one range must keep history that the other has given up");
  }

  private BatchResult merge(LeaseState lease) throws InterruptedException {
    String trouble = onEveryNode(MergeStep.PROBE, deadline);
    if (trouble != null) {
      return new BatchResult.Unavailable(trouble);
    }
    BatchResult prepared =
        AdministrativeOutcome.await(
            replica,
            propose(lease, new MergeChange.Prepare(right.id(), attempt), RangeStatistics.ZERO),
            deadline);
    if (!prepared.isDone()) {
      return prepared;
    }
    BatchResult result;
    try {
      result = prepared();
    } catch (TimestampUnavailableException unavailable) {
      result = new BatchResult.Unavailable("no timestamp: " + unavailable.getMessage());
    }
    if (!result.isDone()) {
      new MergeRecovery(replica, deadline).run();
    }
    return result;
  }

  private BatchResult prepared() throws InterruptedException {
    Deadline frozen = Deadline.in(replica.services().clock(), deadline.remainingUpTo(FROZEN_MAX));
    Answer freeze = replica.services().sender().send(step(MergeStep.FREEZE), frozen.remaining());
    if (!(freeze instanceof Answer.Done)) {
      return new BatchResult.Unavailable(
          "could not freeze the right range of the merge: " + freeze);
    }
    String trouble = onEveryNode(MergeStep.CONFIRM, frozen);
    return trouble == null ? absorb(frozen) : new BatchResult.Unavailable(trouble);
  }

  private BatchResult absorb(Deadline frozen) throws InterruptedException {
    Timestamp mark = replica.services().timestamps().allocate(frozen.remaining());
    RangeState resting = frozenState();
    KeptHistory kept =
        resting == null ? null : replica.historyGuard().keptForMerge(resting, frozen.remaining());
    Guard guard =
        replica.concurrency().acquire(List.of(LatchSpan.write(KeySpan.ALL)), frozen.remaining());
    if (guard == null) {
      return new BatchResult.Unavailable("the deadline passed while waiting for the latch");
    }
    CompletableFuture<ProposalOutcome> proposal = null;
    try {
      LeaseState lease = replica.leaseStates().current(frozen.remaining());
      if (lease == null) {
        return replica.notLeaseholder();
      }
      RangeState other = frozenState();
      if (other == null) {
        return new BatchResult.Unavailable("the right side is not frozen here");
      }
      if (other.kept() && !wasKept) {
        return BatchResult.refused(
            Answer.Reason.INVALID, "the boundary has become a manual split point");
      }
      if (!replica.historyGuard().allowsMerge(lease, other, kept)) {
        return historyIsKept();
      }
      cover(lease, other.span(), mark);
      replica.services().statuses().inheritLosses();
      List<HeldLock> locks = HandedOverLocks.read(replica.services().engine(), right.id()).locks();
      List<PreparedLock> prepared =
          PreparedLock.storedIn(replica.services().engine(), other.span());
      proposal =
          propose(
                  lease,
                  new MergeChange.Absorb(
                      attempt,
                      other.descriptor(),
                      other.gcThreshold(),
                      other.recordThreshold(),
                      mark),
                  other.statistics())
              .thenApply(outcome -> inheriting(outcome, locks, prepared));
    } finally {
      if (proposal == null) {
        guard.release();
      } else {
        var _ = proposal.whenComplete((_, _) -> guard.release());
      }
    }
    return AdministrativeOutcome.await(replica, proposal, deadline);
  }

  /// Takes on the right side's locks before the latch is released, and so before any request for
  /// its keys.
  private ProposalOutcome inheriting(
      ProposalOutcome outcome, List<HeldLock> locks, List<PreparedLock> prepared) {
    if (outcome instanceof ProposalOutcome.Applied applied && applied.result() == null) {
      replica.concurrency().inheritLocks(locks);
      replica.concurrency().addPrepared(prepared);
    }
    return outcome;
  }

  /// Returns the right side's state, which is the same on every node, or null if it is no longer
  /// frozen for this attempt.
  private @Nullable RangeState frozenState() {
    RangeState other = replica.host().replicaOf(right.id()).map(Replica::state).orElse(null);
    boolean frozen =
        other != null
            && other.merge().equals(new MergeState.Frozen(left.id(), attempt))
            && MergeFit.fits(replica.state().descriptor(), other.descriptor());
    return frozen ? other : null;
  }

  /// Extends the lease's state to the right span. All reads and record floors there are at or below
  /// the mark. Its coordinators' last heartbeats are unknown, so all liveness timeouts restart
  /// (R10).
  private void cover(LeaseState lease, KeySpan span, Timestamp mark) {
    lease.holds().raise(mark);
    lease.cache().add(span, mark, null);
    lease.cache().add(LocalKeys.records(span), mark, null);
    lease.liveness().forgetAll();
  }

  private CompletableFuture<ProposalOutcome> propose(
      LeaseState lease, MergeChange change, RangeStatistics gained) {
    MvccWriter writer = new MvccWriter();
    writer.addStatistics(gained);
    return replica.proposer().propose(lease, left.epoch(), writer, Command.Effects.merge(change));
  }

  private Request.Upkeep.Merging step(MergeStep step) {
    return new Request.Upkeep.Merging(right.span().start(), left.id(), right.id(), attempt, step);
  }

  /// Runs the step on every node of the right side. Returns null on success, or a message that
  /// names a node that failed.
  private @Nullable String onEveryNode(MergeStep step, Deadline until) throws InterruptedException {
    List<NodeId> nodes = MergeFit.nodes(right);
    Function<NodeId, CompletableFuture<BatchResult>> ask =
        node -> {
          CompletableFuture<BatchResult> answer = new CompletableFuture<>();
          replica
              .services()
              .scheduler()
              .spawn("merge of " + left.id(), () -> answer.complete(onNode(node, step, until)));
          return answer;
        };
    List<CompletableFuture<BatchResult>> answers = nodes.stream().map(ask).toList();
    for (int i = 0; i < nodes.size(); i++) {
      boolean came =
          replica.services().clock().await(answers.get(i), until.remaining().plus(NODE_BUDGET));
      if (!came || !answers.get(i).join().isDone()) {
        return nodes.get(i) + " has not done " + step;
      }
    }
    return null;
  }

  private BatchResult onNode(NodeId node, MergeStep step, Deadline until) {
    Duration budget = until.remainingUpTo(NODE_BUDGET);
    BatchRequest request =
        new BatchRequest(
            right.id(), right.epoch(), null, List.of(step(step)), Math.max(1, budget.toMillis()));
    return replica.services().nodes().send(node, request, budget);
  }
}
