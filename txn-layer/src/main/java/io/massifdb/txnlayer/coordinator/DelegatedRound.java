package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Request.Upkeep.DelegatedCommit;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.footprint.CommitPlan;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The round of a parallel commit as one request to the node that leads all its ranges, where a
/// [CommitDelegate] runs it. Confined to the transaction's thread.
final class DelegatedRound {
  /// The parts wait for each other's evaluation, so all must be short.
  private static final int WRITES_MAX = 256;

  private static final int BYTES_MAX = 64 << 10;

  /// A transaction with more locks announces its commit by itself in the ranges that it only
  /// locked.
  private static final int LOCKED_RANGES_MAX = 16;

  private final TransactionContext context;
  private final CommitPlan plan;
  private final RangeCache cache;
  private final NodeId node;
  private final List<Share> shares = new ArrayList<>();
  private final List<KeySpan> lockedElsewhere = new ArrayList<>();
  private boolean lost;

  private record Share(RangeDescriptor range, List<Request> requests) {}

  private DelegatedRound(TransactionContext context, CommitPlan plan, NodeId node) {
    this.context = context;
    this.plan = plan;
    this.cache = context.gateway.sender().cache();
    this.node = node;
  }

  /// Returns null if the gateway must send the requests itself. It also does so to keep a lock
  /// timeout exact, and to show an observer what each range costs.
  static @Nullable DelegatedRound of(
      TransactionContext context, CommitPlan plan, List<Request> requests, HeldLocks locks) {
    if (!context.lockTimeout().isZero()
        || context.isObserved()
        || plan.staged().size() > WRITES_MAX
        || plan.keyBytes() + plan.valueBytes() > BYTES_MAX) {
      return null;
    }
    RangeLocation anchor = context.gateway.sender().cache().find(plan.anchor());
    NodeId node = anchor == null ? null : anchor.leaseholder();
    if (node == null) {
      return null;
    }
    DelegatedRound round = new DelegatedRound(context, plan, node);
    for (Request request : requests) {
      Share share = round.shareOf(request.span(), CommitDelegate.WRITTEN_RANGES_MAX);
      if (share == null) {
        return null;
      }
      share.requests().add(request);
    }
    int sharesMax = round.shares.size() + LOCKED_RANGES_MAX;
    for (KeySpan span : locks.spans()) {
      if (round.shareOf(span, sharesMax) == null) {
        round.lockedElsewhere.add(span);
      }
    }
    return round;
  }

  /// Returns null unless one range of the node holds the span. The first share that holds a key
  /// gets all its requests, so the record stays with the anchor's write (R10).
  private @Nullable Share shareOf(KeySpan span, int sharesMax) {
    for (Share share : shares) {
      if (share.range().span().contains(span)) {
        return share;
      }
    }
    RangeLocation location = shares.size() < sharesMax ? cache.find(span.start()) : null;
    if (location == null
        || !node.equals(location.leaseholder())
        || !location.descriptor().span().contains(span)) {
      return null;
    }
    Share share = new Share(location.descriptor(), new ArrayList<>());
    shares.add(share);
    return share;
  }

  /// Returns the delegate's answer, or the refusal or [Answer.Unknown] that stands for its absence.
  Answer send(TransactionHeader header) {
    List<DelegatedCommit.Batch> parts = new ArrayList<>(shares.size());
    for (Share share : shares) {
      parts.add(
          new DelegatedCommit.Batch(share.range().id(), share.range().epoch(), share.requests()));
    }
    List<Request> commit = List.of(new DelegatedCommit(plan.anchor(), parts));
    return switch (context
        .gateway
        .sender()
        .sendToOneRange(header, commit, context.deadline(), context.cancellation)) {
      case SendOutcome.Answered(List<Answer> answers, boolean afterLoss, var _) -> {
        lost = afterLoss;
        yield answers.getFirst();
      }
      case SendOutcome.Split(boolean maybeDone) -> {
        lost = maybeDone;
        yield new Answer.Partial(plan.anchor());
      }
      case SendOutcome.Lost(String message) -> {
        lost = true;
        yield new Answer.Unknown(message);
      }
      case SendOutcome.NotDone(Answer.Reason reason, String message) ->
          new Answer.Refused(reason, message);
    };
  }

  /// Whether an attempt got no reply. Its delegate may have announced the commit, or may yet do so,
  /// while the record says STAGING.
  boolean mayActUnseen() {
    return lost;
  }

  /// The locked spans whose ranges the delegate does not tell of the commit.
  List<KeySpan> lockedElsewhere() {
    return lockedElsewhere;
  }
}
