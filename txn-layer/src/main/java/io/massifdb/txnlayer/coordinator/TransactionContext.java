package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.RequestCost;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.TransactionWatcher;
import io.massifdb.txnlayer.routing.Cancellation;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.RoutingUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What all requests of one transaction have in common: its kind, its gateway, how long it waits,
/// and who may cancel or observe it. It holds no state of the protocol. Confined to the
/// transaction's thread, except for the methods that send and the deadlines, which a background
/// flush or scan also uses.
final class TransactionContext {
  /// A range counts this anew for each try of a batch, so it must be shorter than a try.
  private static final Duration DECISION_WAIT = Duration.ofSeconds(2);

  final Gateway gateway;

  /// The gateway that knows whether the transaction is alive.
  final NodeId home;

  final IsolationPolicy isolation;
  final boolean readOnly;
  final Cancellation cancellation = new Cancellation();
  final Lifecycle lifecycle = new Lifecycle();
  final Progress progress;

  private volatile Duration lockTimeout = Duration.ZERO;
  private volatile boolean isPreparing;
  private volatile boolean isSpared;
  private boolean hasEnded;
  private @Nullable Consumer<RequestCost> observer;
  private TransactionWatcher watcher = TransactionWatcher.NOBODY;

  TransactionContext(Gateway gateway, NodeId home, IsolationLevel isolation, boolean readOnly) {
    this.gateway = gateway;
    this.home = home;
    this.isolation = IsolationPolicy.of(isolation);
    this.readOnly = readOnly;
    this.progress = new Progress(gateway.clock());
  }

  void observe(TransactionId id, @Nullable Consumer<RequestCost> next) {
    gateway.sender().observe(id, observer, next);
    observer = next;
  }

  boolean isObserved() {
    return observer != null;
  }

  void report(RequestCost cost) {
    if (observer != null) {
      observer.accept(cost);
    }
  }

  void watch(TransactionWatcher next) {
    watcher = next;
  }

  TransactionWatcher watcher() {
    return watcher;
  }

  void failIfCancelled() {
    if (cancellation.isCancelled()) {
      throw new TransactionCancelledException("canceling statement due to user request");
    }
  }

  void setLockTimeout(Duration timeout) {
    lockTimeout = timeout;
  }

  /// Zero means that the transaction waits for ever.
  Duration lockTimeout() {
    return lockTimeout;
  }

  /// Called when the commit, the preparation or the rollback begins.
  void end() {
    hasEnded = true;
    lifecycle.raise(Lifecycle.Event.END);
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /// From now on the transaction waits only briefly for prepared ones (R15).
  void beginPrepare() {
    isPreparing = true;
  }

  /// Asks that a deadlock ends another transaction, because this one could not be repeated.
  void askToBeSpared() {
    isSpared = true;
  }

  /// Returns the header for a round that may wait for other transactions.
  TransactionHeader forWaiting(TransactionHeader header) {
    return isPreparing || isSpared
        ? header.waiting(isPreparing ? DECISION_WAIT : Duration.ZERO, isSpared)
        : header;
  }

  Deadline deadline() {
    return Deadline.in(gateway.clock(), gateway.limits().requestBudget());
  }

  /// Returns the deadline for a request that may wait for locks.
  Deadline lockDeadline() {
    return lockTimeout.isZero() ? deadline() : Deadline.in(gateway.clock(), lockTimeout);
  }

  RangeLocation locate(Key key) {
    try {
      return gateway.sender().locate(key, deadline(), cancellation);
    } catch (RoutingUnavailableException e) {
      failIfCancelled();
      throw new TransactionUnavailableException(
          "the range of a key cannot be found: " + e.getMessage());
    }
  }

  /// Sends requests to their ranges, and resends those that only timed out waiting for another
  /// transaction. It stops at the lock timeout, if there is one. The caller handles all other
  /// refusals.
  List<RoutedAnswer> sendWaitingForLocks(
      TransactionHeader header, List<Request> requests, @Nullable Cancellation cancellable) {
    return sendWaitingForLocks(
        requests,
        (open, budget) ->
            gateway.sender().sendAcross(forWaiting(header), open, budget, cancellable));
  }

  /// @param round sends the requests once, within the budget
  List<RoutedAnswer> sendWaitingForLocks(
      List<Request> requests, BiFunction<List<Request>, Duration, List<RoutedAnswer>> round) {
    boolean bounded = !lockTimeout.isZero();
    Deadline patience = Deadline.in(gateway.clock(), lockTimeout);
    List<RoutedAnswer> done = new ArrayList<>();
    List<Request> open = requests;
    List<Integer> indexes = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      indexes.add(i);
    }
    while (true) {
      Duration budget = gateway.limits().requestBudget();
      if (bounded) {
        budget = patience.remainingUpTo(budget);
      }
      List<Request> waiting = new ArrayList<>();
      List<Integer> waitingIndexes = new ArrayList<>();
      for (RoutedAnswer answer : round.apply(open, budget)) {
        boolean waited =
            answer.answer() instanceof Answer.Refused(Answer.Reason reason, String _)
                && reason == Answer.Reason.LOCK_TIMEOUT;
        if (waited && (!bounded || !patience.hasPassed())) {
          waiting.add(answer.request());
          waitingIndexes.add(indexes.get(answer.index()));
        } else {
          done.add(
              new RoutedAnswer(
                  indexes.get(answer.index()),
                  answer.request(),
                  answer.answer(),
                  answer.movedTo()));
        }
      }
      if (waiting.isEmpty()) {
        done.sort(Comparator.comparingInt(RoutedAnswer::index));
        return done;
      }
      open = waiting;
      indexes = waitingIndexes;
    }
  }
}
