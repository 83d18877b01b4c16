package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.footprint.ReclaimHistory;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.util.ArrayList;
import java.util.List;

/// Sends point reads and records the locks that they acquire.
///
/// Ranges serve a round in parallel, so a round could hold a later key while it waits for an
/// earlier one, and deadlock with a transaction that locks in the same order. At READ COMMITTED a
/// round of several keys therefore holds only earlier keys while it waits. Confined to the
/// transaction's thread.
final class LockingGets {
  private final TransactionContext context;
  private final HeldLocks locks;
  private final RangeDraws draws;

  LockingGets(TransactionContext context, HeldLocks locks, RangeDraws draws) {
    this.context = context;
    this.locks = locks;
    this.draws = draws;
  }

  /// The gets must differ only in their keys.
  List<RoutedAnswer> send(TransactionHeader header, List<Request> gets) {
    context.lifecycle.raise(Lifecycle.Event.WAIT);
    Request.Get first = (Request.Get) gets.getFirst();
    if (gets.size() == 1
        || first.lock() == LockStrength.NONE
        || first.waitPolicy() != WaitPolicy.WAIT) {
      return sendTogether(header, gets);
    }
    if (!context.isolation.followsRows()) {
      try (var _ = locks.askingForSeveral()) {
        return sendTogether(header, gets);
      }
    }
    long step = locks.step();
    List<RoutedAnswer> answers =
        send(header, gets.stream().map(LockingGets::withoutWaiting).toList());
    if (answers.stream().noneMatch(it -> isRefused(it, Answer.Reason.LOCK_NOT_AVAILABLE))) {
      return answers;
    }
    locks.releaseSince(step);
    int half = gets.size() / 2;
    List<RoutedAnswer> inOrder = new ArrayList<>(send(header, gets.subList(0, half)));
    if (inOrder.stream().allMatch(LockingGets::isAnswered)) {
      for (RoutedAnswer later : send(header, gets.subList(half, gets.size()))) {
        inOrder.add(new RoutedAnswer(half + later.index(), later.request(), later.answer()));
      }
    }
    return inOrder;
  }

  private List<RoutedAnswer> sendTogether(TransactionHeader header, List<Request> gets) {
    while (true) {
      ReclaimHistory.Moment sent = context.gateway.registry().now();
      List<RoutedAnswer> answers =
          context.sendWaitingForLocks(
              gets,
              (open, budget) ->
                  draws.sendAcross(context.forWaiting(header), open, budget, context.cancellation));
      if (accept(answers, sent)) {
        return answers;
      }
    }
  }

  private static Request withoutWaiting(Request request) {
    Request.Get get = (Request.Get) request;
    return new Request.Get(get.key(), get.lock(), WaitPolicy.NO_WAIT, get.condition());
  }

  /// Records the locks. This must happen before one range's refusal is thrown, because other ranges
  /// may have granted theirs. Returns false if a new leaseholder may not know one of the locks.
  /// They are then released, and the caller must request them again.
  boolean accept(List<RoutedAnswer> answers, ReclaimHistory.Moment sent) {
    long step = locks.step();
    boolean missed = false;
    for (RoutedAnswer routed : answers) {
      Request.Get get = (Request.Get) routed.request();
      boolean declined =
          routed.answer() instanceof Answer.Outdated
              || (routed.answer() instanceof Answer.Value row
                  && !get.condition().locks(row.value() != null));
      if (get.lock() != LockStrength.NONE && !declined) {
        locks.asked(get.span(), get.lock());
      }
      if (isGranted(routed)) {
        locks.granted(get.key(), get.lock());
        missed |= sent.precedesReclaimOf(get.key());
      }
    }
    if (missed) {
      locks.releaseSince(step);
    }
    return !missed;
  }

  static boolean isGranted(RoutedAnswer routed) {
    Request.Get get = (Request.Get) routed.request();
    if (get.lock() == LockStrength.NONE) {
      return false;
    }
    if (routed.answer() instanceof Answer.Value row) {
      boolean present = row.value() != null;
      return get.condition().locks(present)
          && (present || get.waitPolicy() != WaitPolicy.SKIP_LOCKED);
    }
    return isRefused(routed, Answer.Reason.NEWER_VERSION)
        && get.condition() != LockCondition.IF_ABSENT;
  }

  private static boolean isAnswered(RoutedAnswer routed) {
    return routed.answer() instanceof Answer.Value
        || routed.answer() instanceof Answer.Outdated
        || isRefused(routed, Answer.Reason.NEWER_VERSION);
  }

  private static boolean isRefused(RoutedAnswer routed, Answer.Reason why) {
    return routed.answer() instanceof Answer.Refused refused && refused.reason() == why;
  }
}
