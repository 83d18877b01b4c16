package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.HeldLock;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.concurrency.PreparedLock;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.loop.RaftLoop;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.mvcc.RunCut;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.state.Command;
import io.massifdb.rangestore.state.HandedOverLocks;
import io.massifdb.rangestore.state.MergeState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Splits a range in two (R11). An exclusive latch on the whole range is held until the command is
/// applied here or its outcome no longer matters. So the old lease never reads or writes the right
/// side once the new group may be serving elsewhere (scenario F21).
final class SplitExecution {
  private static final Logger LOG = LoggerFactory.getLogger(SplitExecution.class);

  private final Replica replica;
  private final Key at;
  private final boolean byHand;
  private final Deadline deadline;

  SplitExecution(Replica replica, Request.Split split, Deadline deadline) {
    this.replica = replica;
    this.at = split.at();
    this.byHand = split.byHand();
    this.deadline = deadline;
  }

  BatchResult run() throws InterruptedException {
    if (replica.leaseStates().current(deadline.remaining()) == null) {
      return replica.notLeaseholder();
    }
    BatchResult unfit = unfit();
    if (unfit != null) {
      return unfit;
    }
    // A range's start never changes, and a split there only marks it.
    boolean marks = at.equals(replica.state().span().start());
    RangeId id = marks ? null : new RangeIds(replica.services().sender()).next(deadline);
    if (id == null && !marks) {
      return new BatchResult.Unavailable("could not allocate a range id");
    }
    LeaseState lease = replica.leaseStates().current(deadline.remaining());
    if (lease == null) {
      return replica.notLeaseholder();
    }
    Guard guard =
        replica.concurrency().acquire(List.of(LatchSpan.write(KeySpan.ALL)), deadline.remaining());
    if (guard == null) {
      return BatchResult.refused(
          Answer.Reason.DEADLINE, "the deadline passed while waiting for the latch");
    }
    CompletableFuture<ProposalOutcome> proposal = null;
    try {
      unfit = unfit();
      if (unfit != null) {
        return unfit;
      }
      if (!replica.leaseStates().holds(lease)) {
        return replica.notLeaseholder();
      }
      proposal = id == null ? proposeMark(lease) : propose(lease, id);
    } finally {
      if (proposal == null) {
        guard.release();
      } else {
        var _ = proposal.whenComplete((_, _) -> guard.release());
      }
    }
    if (id != null) {
      LOG.info("split proposed: left={} right={}", replica.range(), id);
    }
    return outcome(proposal);
  }

  private @Nullable BatchResult unfit() {
    KeySpan span = replica.state().span();
    if (!span.contains(at)) {
      return replica.mismatch();
    }
    if (!(replica.state().merge() instanceof MergeState.None)) {
      return new BatchResult.Unavailable("the range is being merged");
    }
    if (at.equals(span.start())) {
      // Already split there, perhaps by an earlier try whose answer was lost.
      return needsMark() ? null : BatchResult.done();
    }
    return replica.reader().isInsideRow(at)
        ? BatchResult.refused(Answer.Reason.INVALID, "the split key lies between versions of a row")
        : null;
  }

  private boolean needsMark() {
    return byHand && !replica.hasManualSplitPoint();
  }

  private CompletableFuture<ProposalOutcome> proposeMark(LeaseState lease) {
    return replica
        .proposer()
        .propose(
            lease,
            replica.state().descriptor().epoch(),
            new MvccWriter(),
            Command.Effects.keepStart());
  }

  private CompletableFuture<ProposalOutcome> propose(LeaseState lease, RangeId id) {
    RangeDescriptor range = replica.state().descriptor();
    RangeEpoch epoch = new RangeEpoch(range.epoch().configuration(), range.epoch().span() + 1);
    RangeDescriptor left =
        new RangeDescriptor(
            range.id(),
            new KeySpan(range.span().start(), at),
            range.replicas(),
            range.nextReplicaId(),
            epoch);
    RangeDescriptor right =
        new RangeDescriptor(
            id,
            new KeySpan(at, range.span().end()),
            range.replicas(),
            range.nextReplicaId(),
            epoch);
    MvccWriter writer = new MvccWriter();
    // Unless the left side keeps everything, both start from an estimate, since a scan would hold
    // the latch too long.
    RangeStatistics whole = replica.state().statistics();
    writer.addStatistics(replica.reader().holdsNothing(right.span()) ? whole : whole.half());
    RunCut.at(at, replica.reader(), writer);
    Erasure.cutAt(at, replica.services().engine(), writer.batch());
    PreparedLock.cutAt(at, range.span(), replica.services().engine(), writer.batch());
    List<HeldLock> locks = replica.concurrency().heldLocks(right.span());
    new HandedOverLocks(RaftLoop.FIRST_TERM, locks).writeTo(writer, id);
    return replica
        .proposer()
        .propose(lease, range.epoch(), writer, Command.Effects.split(left, right, byHand));
  }

  private BatchResult outcome(CompletableFuture<ProposalOutcome> proposal)
      throws InterruptedException {
    return AdministrativeOutcome.await(replica, proposal, deadline);
  }
}
