package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.state.Applier;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.HandedOverLocks;
import io.massifdb.rangestore.state.MergeChange;
import io.massifdb.rangestore.state.MergeState;
import io.massifdb.rangestore.state.RangeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Handles the steps of a merge at the right range; see [MergeExecution].
final class MergeRightSide {
  private static final Backoff POLL = Backoff.constant("merge-confirmation", Duration.ofMillis(2));

  private final Replica replica;
  private final Applier applier;
  private final Request.Upkeep.Merging asked;
  private final Deadline deadline;

  MergeRightSide(
      Replica replica, Applier applier, Request.Upkeep.Merging asked, Deadline deadline) {
    this.replica = replica;
    this.applier = applier;
    this.asked = asked;
    this.deadline = deadline;
  }

  BatchResult run() throws InterruptedException {
    RangeState state = applier.stateOrNull();
    if (state == null || !replica.range().equals(asked.right())) {
      return refused("the right side is another range");
    }
    return switch (asked.step()) {
      case PROBE -> probe(state);
      case CONFIRM -> confirm();
      case FREEZE -> freeze();
      case THAW -> thaw();
    };
  }

  /// Every replica is probed, so the one that knows the range's load is among them.
  private BatchResult probe(RangeState state) {
    if (replica.wasBusy() && !hasLeaderOfLeftSide()) {
      return refused("the right side is busy");
    }
    return isThere(state) ? BatchResult.done() : refused("the left side is not here");
  }

  /// A node that leads both sides knows their load, and may want to merge them because of it.
  private boolean hasLeaderOfLeftSide() {
    return replica
        .host()
        .replicaOf(asked.left())
        .flatMap(left -> left.group().leader())
        .filter(node -> replica.group().leader().equals(Optional.of(node)))
        .isPresent();
  }

  private boolean isThere(RangeState state) {
    return state.span().start().equals(asked.key())
        && replica.host().replicaOf(asked.left()).flatMap(Replica::descriptor).isPresent();
  }

  /// After this answer, the left side may absorb this replica despite any crash: the freeze is
  /// durable in the engine, and so is the left replica's preparation.
  private BatchResult confirm() throws InterruptedException {
    while (!isConfirmed()) {
      if (deadline.hasPassed() || replica.isDestroyed()) {
        return refused("not frozen here yet");
      }
      POLL.pause(replica.services().clock());
    }
    replica.services().engine().flush();
    return BatchResult.done();
  }

  private boolean isConfirmed() {
    MergeState left =
        replica
            .host()
            .replicaOf(asked.left())
            .map(Replica::mergeInEngine)
            .orElse(new MergeState.None());
    return applier.mergeInEngine().equals(new MergeState.Frozen(asked.left(), asked.attempt()))
        && left.equals(new MergeState.Preparing(asked.right(), asked.attempt()));
  }

  private BatchResult freeze() throws InterruptedException {
    Guard guard =
        replica.concurrency().acquire(List.of(LatchSpan.write(KeySpan.ALL)), deadline.remaining());
    if (guard == null) {
      return refused("the deadline passed while waiting for the latch");
    }
    CompletableFuture<ProposalOutcome> proposal = null;
    try {
      LeaseState lease = replica.leaseStates().current(deadline.remaining());
      if (lease == null) {
        return replica.notLeaseholder();
      }
      RangeState state = replica.state();
      if (state.merge().equals(new MergeState.Frozen(asked.left(), asked.attempt()))) {
        return BatchResult.done();
      }
      if (!state.span().start().equals(asked.key()) || replica.group().configuration().isJoint()) {
        return refused("the right side cannot be merged now");
      }
      MvccWriter locks = new MvccWriter();
      new HandedOverLocks(lease.term(), replica.concurrency().heldLocks(KeySpan.ALL))
          .writeTo(locks, replica.range());
      proposal = propose(lease, locks, new MergeChange.Freeze(asked.left(), asked.attempt()));
    } finally {
      if (proposal == null) {
        guard.release();
      } else {
        var _ = proposal.whenComplete((_, _) -> guard.release());
      }
    }
    return AdministrativeOutcome.await(replica, proposal, deadline);
  }

  private BatchResult thaw() throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(deadline.remaining());
    if (lease == null) {
      return replica.notLeaseholder();
    }
    MvccWriter locks = new MvccWriter();
    HandedOverLocks.withdraw(locks, replica.range());
    return AdministrativeOutcome.await(
        replica, propose(lease, locks, new MergeChange.Thaw(asked.attempt())), deadline);
  }

  private CompletableFuture<ProposalOutcome> propose(
      LeaseState lease, MvccWriter writer, MergeChange change) {
    return replica
        .proposer()
        .propose(
            lease, replica.state().descriptor().epoch(), writer, Command.Effects.merge(change));
  }

  private static BatchResult refused(String message) {
    return BatchResult.refused(Answer.Reason.INVALID, message);
  }
}
