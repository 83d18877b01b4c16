package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.port.WaitsForSink;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.ConcurrencyControl;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Blocker;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.LockWait;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Outcome;
import io.massifdb.rangestore.concurrency.SpeculativeWait;
import io.massifdb.rangestore.concurrency.TransactionPusher;
import io.massifdb.rangestore.evaluation.BatchEvaluation;
import io.massifdb.rangestore.evaluation.KnownTransactions;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.services.ReplicaSettings;
import io.massifdb.rangestore.services.StoreServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Waits for an [Obstacle], without latches. The request joins the key's queue, gives the blocking
/// transaction a moment to resolve its intent, and then pushes it. It resolves the intents of a
/// finished transaction, reads below those of a pushed one, and waits for a live one.
///
/// Meanwhile it reports its edges to the deadlock detector, and asks the holder's gateway whether
/// the transaction is alive (scenario F34). The locks of an ended transaction are dropped, and a
/// push need not wait for one whose gateway is gone.
///
/// An instance serves one wait. Confined to the request's thread.
final class ObstacleWait {
  private static final int ASKED_AT_ONCE = 2;

  /// A holder's gateway counts as gone after this many unanswered inquiries.
  private static final int SILENT_INQUIRIES = 3;

  /// A write that has waited this long for another transaction's intent may wait for hours.
  private static final Duration REOPEN_AFTER = Duration.ofMillis(500);

  private final StoreServices services;
  private final ReplicaSettings settings;
  private final ConcurrencyControl concurrency;
  private final IntentSettler settler;
  private final TransactionPusher pusher;
  private final Obstacle obstacle;
  private final TransactionHeader header;
  private final KnownTransactions attempt;
  private final Deadline deadline;
  private final Map<TransactionId, CoordinatorStatus> standings = new HashMap<>();
  private final Map<TransactionId, Long> silentSince = new HashMap<>();
  private final @Nullable SpeculativeWait speculative;
  private final long beganNanos;
  private long reportedNanos;
  private long askedNanos;
  private long reopenedNanos;
  private long undecidedNanos;

  /// The anchor of the waiting write's transaction, if that may have intents elsewhere.
  private @Nullable Key ownAnchor;

  private List<TransactionId> lastHolders = List.of();

  /// The blocker's record says STAGING, and perhaps no node is left that would change it.
  private boolean suspectsOrphan;

  ObstacleWait(
      StoreServices services,
      ReplicaSettings settings,
      ConcurrencyControl concurrency,
      IntentSettler settler,
      Obstacle obstacle,
      TransactionHeader header,
      KnownTransactions attempt,
      Deadline deadline) {
    this.services = services;
    this.settings = settings;
    this.concurrency = concurrency;
    this.settler = settler;
    this.obstacle = obstacle;
    this.header = header;
    this.attempt = attempt;
    this.deadline = deadline;
    pusher = new TransactionPusher(services.sender());
    speculative =
        obstacle.strength().isSpeculative()
            ? new SpeculativeWait(concurrency, services.statuses(), obstacle.key(), deadline)
            : null;
    beganNanos = services.clock().monotonicNanos();
    reportedNanos = beganNanos;
    askedNanos = beganNanos;
    reopenedNanos = beganNanos;
    undecidedNanos = beganNanos;
  }

  /// Says that the waiting batch writes, and is only a part of its transaction's writes.
  ObstacleWait ofPartialWrite() {
    ownAnchor = header.anchor();
    return this;
  }

  /// The transaction's readers must not wait as long as this write does (R18).
  private void reopenOwnRecord(List<Blocker> blockers) {
    long now = services.clock().monotonicNanos();
    Key anchor = ownAnchor;
    if (anchor != null
        && now - reopenedNanos >= REOPEN_AFTER.toNanos()
        && blockers.stream().anyMatch(it -> it.intent() != null)) {
      reopenedNanos = now;
      pusher.reopen(
          anchor, header.id(), header.readTimestamp(), deadline.remainingUpTo(REOPEN_AFTER));
    }
  }

  /// The manager that waits for this prepare may be the one that must decide the blocker, and the
  /// deadlock detector cannot see that edge (R15).
  private boolean hasWaitedTooLongForDecision(List<Blocker> blockers) {
    Duration limit = header.decisionWait();
    long now = services.clock().monotonicNanos();
    if (limit.isZero() || now - undecidedNanos < limit.toNanos()) {
      return false;
    }
    undecidedNanos = now;
    for (Blocker blocker : blockers) {
      Intent intent = blocker.intent();
      if (intent != null && pusher.isPrepared(intent, deadline.remainingUpTo(limit))) {
        return true;
      }
    }
    return false;
  }

  /// Returns a refusal, or null if the batch should be evaluated again.
  Answer.@Nullable Refused await() throws InterruptedException {
    if (obstacle.waitPolicy() == WaitPolicy.WAIT) {
      return waitInQueue();
    }
    if (speculative != null && obstacle.waitPolicy() == WaitPolicy.NO_WAIT) {
      // The request asks whether another transaction is active here, so locks of ended ones must
      // not count.
      return isLockedByLiveTransaction() ? notAvailable() : waitInQueue();
    }
    return withoutWaiting();
  }

  private boolean isLockedByLiveTransaction() {
    for (Blocker blocker : concurrency.blockers(header.id(), obstacle.key(), obstacle.strength())) {
      NodeId gateway = blocker.gateway();
      if (gateway == null) {
        continue;
      }
      if (services.statuses().status(gateway, blocker.transaction()) != CoordinatorStatus.ENDED) {
        return true;
      }
    }
    return false;
  }

  private Answer.@Nullable Refused withoutWaiting() {
    boolean skips = obstacle.waitPolicy() == WaitPolicy.SKIP_LOCKED;
    if (obstacle.intents().isEmpty()) {
      if (skips) {
        if (!isOnlyKeyShared() || isHeldByLiveTransaction()) {
          attempt.skip(obstacle.key());
        }
        return null;
      }
      return isHeldByLiveTransaction() ? notAvailable() : null;
    }
    for (List<Map.Entry<Key, Intent>> ofOne : byTransaction(obstacle.intents())) {
      if (settle(ofOne)) {
        continue;
      }
      if (!skips) {
        return notAvailable();
      }
      ofOne.forEach(entry -> attempt.skip(entry.getKey()));
    }
    return null;
  }

  private boolean isOnlyKeyShared() {
    return concurrency.firstBlocked(
            header.id(), List.of(obstacle.key()), LockStrength.NO_KEY_EXCLUSIVE)
        == null;
  }

  /// Checks that the holders are alive. A client learns of its transaction's end before all locks
  /// are released, and a later NOWAIT request must not fail because of them.
  private boolean isHeldByLiveTransaction() {
    for (Blocker blocker : concurrency.blockers(header.id(), obstacle.key(), obstacle.strength())) {
      Intent intent = blocker.intent();
      if (intent != null) {
        if (!settle(List.of(Map.entry(obstacle.key(), intent)))) {
          return true;
        }
      } else if (blocker.gateway() == null
          || !revokeLostLocks(
              blocker.gateway(),
              blocker.transaction(),
              services.statuses().status(blocker.gateway(), blocker.transaction()),
              services.clock().monotonicNanos())) {
        return true;
      }
    }
    return concurrency.firstBlocked(header.id(), List.of(obstacle.key()), obstacle.strength())
        != null;
  }

  private Answer.@Nullable Refused waitInQueue() throws InterruptedException {
    LockWait wait =
        concurrency.enqueue(
            header.id(),
            header.gateway(),
            obstacle.key(),
            obstacle.strength(),
            obstacle.scoped(),
            obstacle.access() == BatchEvaluation.AccessKind.DUPLICATE);
    try {
      Duration delay =
          obstacle.intents().isEmpty() ? settings.waitRound() : settings.firstPushDelay();
      Map<Key, Intent> toPush = obstacle.intents();
      List<Blocker> first = wait.blockers();
      lastHolders = wait.holders();
      if (first.stream().anyMatch(this::hasEnded)
          && mayPush(first)
          && pushBlockers(toPush, first)) {
        return null;
      }
      Answer.Refused atOnce = speculative == null ? null : speculative.refusal(wait);
      if (atOnce != null) {
        return atOnce;
      }
      while (!wait.await(deadline.remainingUpTo(delay))) {
        List<Blocker> blockers = wait.blockers();
        if (blockers.isEmpty() || (mayPush(blockers) && pushBlockers(toPush, blockers))) {
          return null;
        }
        Answer.Refused refused = speculative == null ? refusal(wait) : speculative.refusal(wait);
        if (refused != null) {
          return refused;
        }
        if (hasWaitedTooLongForDecision(blockers)) {
          return Answer.Refused.UNDECIDED;
        }
        askHolders(blockers);
        reopenOwnRecord(blockers);
        toPush = Map.of();
        Duration doubled = delay.multipliedBy(2);
        delay = doubled.compareTo(settings.waitRound()) < 0 ? doubled : settings.waitRound();
      }
      return null;
    } finally {
      wait.cancel();
    }
  }

  /// Among the lock waiters for one intent, only the first pushes. Every reader pushes.
  private boolean mayPush(List<Blocker> blockers) {
    return obstacle.strength() == LockStrength.NONE
        || blockers.stream().allMatch(blocker -> blocker.intent() != null);
  }

  /// Pushes the blocking transactions. Returns true if the request should be evaluated again at
  /// once.
  private boolean pushBlockers(Map<Key, Intent> known, List<Blocker> blockers) {
    Map<Key, Intent> intents = new LinkedHashMap<>(known);
    for (Blocker blocker : blockers) {
      if (blocker.intent() != null) {
        intents.put(obstacle.key(), blocker.intent());
      }
    }
    boolean all = true;
    for (List<Map.Entry<Key, Intent>> ofOne : byTransaction(intents)) {
      all &= settle(ofOne);
    }
    // A request for a lock stays in the queue, since the resolution has granted the lock or will.
    return all && obstacle.strength() == LockStrength.NONE;
  }

  private boolean settle(List<Map.Entry<Key, Intent>> ofOne) {
    Intent intent = ofOne.getFirst().getValue();
    List<Key> keys = ofOne.stream().map(Map.Entry::getKey).toList();
    if (attempt.hasMissedAnnouncement(intent)) {
      concurrency.committed(intent.transaction());
      return true;
    }
    Outcome outcome = attempt.outcome(intent.transaction());
    if (outcome == null) {
      Duration budget = deadline.remainingUpTo(settings.proposalWait());
      CoordinatorStatus standing =
          standings.getOrDefault(intent.transaction(), CoordinatorStatus.ALIVE);
      RecordState state = pusher.push(intent, obstacle.pushTo(), standing, budget);
      outcome = TransactionPusher.outcomeOf(state);
      if (outcome == null) {
        suspectsOrphan |= state instanceof RecordState.Staging && settler.mayPrecedeLease(intent);
        return state instanceof RecordState.Pending pending && isPushed(intent, pending);
      }
      attempt.finished(intent.transaction(), outcome);
    }
    if (keys.size() > services.intents().limits().many()) {
      settler.start(intent.transaction(), outcome.committedAt());
      keys = needed(keys);
    }
    settler.resolveKeys(intent.transaction(), keys, outcome.committedAt());
    return true;
  }

  /// Returns those of many finished intents that must be resolved before the request can proceed.
  /// It reads past the others.
  private List<Key> needed(List<Key> keys) {
    return switch (obstacle.access()) {
      case WRITE -> keys;
      case LOCK, DUPLICATE -> keys.contains(obstacle.key()) ? List.of(obstacle.key()) : List.of();
      case READ, REFRESH -> List.of();
    };
  }

  private boolean hasEnded(Blocker blocker) {
    return blocker.intent() != null && attempt.outcome(blocker.transaction()) != null;
  }

  private boolean isPushed(Intent intent, RecordState.Pending pending) {
    boolean pushed =
        obstacle.pushTo().isAfter(Timestamp.ZERO)
            && !pending.finishing()
            && pending.floor().compareTo(obstacle.pushTo()) >= 0;
    if (pushed) {
      attempt.pushed(intent.transaction(), pending.floor());
    }
    return pushed;
  }

  private Answer.@Nullable Refused refusal(LockWait wait) {
    long now = services.clock().monotonicNanos();
    if (obstacle.access() == BatchEvaluation.AccessKind.REFRESH
        && now - beganNanos >= settings.refreshWait().toNanos()) {
      return new Answer.Refused(
          Answer.Reason.CONFLICT, "a row that was read is being changed by another transaction");
    }
    if (deadline.hasPassed()) {
      return new Answer.Refused(
          Answer.Reason.DEADLINE, "the deadline passed while waiting for another transaction");
    }
    if (now - reportedNanos < settings.waitRound().toNanos()) {
      return null;
    }
    reportedNanos = now;
    // A moving queue is not deadlocked, and reporting it would cost a hot row one report per
    // commit.
    List<TransactionId> holders = wait.holders();
    if (holders.isEmpty() || !holders.equals(lastHolders)) {
      lastHolders = holders;
      return null;
    }
    // Edges to other waiters are not reported. Each retry queues anew, so waiters change places,
    // and edges of the old and the new order would form a false cycle.
    List<WaitsForSink.Edge> edges =
        holders.stream()
            .map(holder -> new WaitsForSink.Edge(header.id(), holder, header.spared()))
            .toList();
    return services.waits().report(edges).contains(header.id())
        ? new Answer.Refused(Answer.Reason.DEADLOCK, "deadlock detected")
        : null;
  }

  private static @Nullable NodeId gatewayOf(Blocker blocker) {
    Intent intent = blocker.intent();
    return intent != null ? intent.gateway() : blocker.gateway();
  }

  private boolean isOfLostGateway(Blocker blocker) {
    NodeId gateway = gatewayOf(blocker);
    return gateway != null && services.statuses().isLost(gateway);
  }

  /// A transaction that an eviction has ended counts as unreachable, even if its gateway is back
  /// and its session has not noticed yet.
  private CoordinatorStatus ask(NodeId gateway, TransactionId holder) {
    CoordinatorStatus status = services.statuses().status(gateway, holder);
    boolean evicted = services.timestamps().evictions().endTransaction(gateway, holder);
    return evicted && status != CoordinatorStatus.ENDED ? CoordinatorStatus.UNREACHABLE : status;
  }

  private void askHolders(List<Blocker> blockers) {
    long now = services.clock().monotonicNanos();
    if (now - askedNanos < settings.holderInquiry().toNanos()
        && !(suspectsOrphan && standings.isEmpty())
        && !isOfLostGateway(blockers.getFirst())) {
      return;
    }
    askedNanos = now;
    // Holders come first in the list. Waiters ahead of this request are asked once they hold the
    // lock.
    for (Blocker blocker : blockers.subList(0, Math.min(ASKED_AT_ONCE, blockers.size()))) {
      Intent intent = blocker.intent();
      NodeId gateway = gatewayOf(blocker);
      if (gateway == null) {
        continue;
      }
      CoordinatorStatus standing =
          isOfLostGateway(blocker)
              ? CoordinatorStatus.UNREACHABLE
              : ask(gateway, blocker.transaction());
      standings.put(blocker.transaction(), standing);
      if (intent == null) {
        var _ = revokeLostLocks(gateway, blocker.transaction(), standing, now);
      }
    }
  }

  /// Drops the holder's locks in the range if they count as lost, and returns whether it did.
  private boolean revokeLostLocks(
      NodeId gateway, TransactionId holder, CoordinatorStatus standing, long now) {
    if (!isLockLost(holder, standing, now)) {
      return false;
    }
    if (standing != CoordinatorStatus.ENDED && obstacle.key().compareTo(Keys.TABLES_START) >= 0) {
      services.statuses().noteLoss(gateway, holder);
    }
    concurrency.release(holder, KeySpan.ALL);
    return true;
  }

  /// Dropping a lock is always safe, since correctness does not depend on locks (scenario F34). It
  /// is lost at once if its holder has ended or its gateway is unreachable, and after a while if
  /// the gateway is only silent.
  private boolean isLockLost(TransactionId holder, CoordinatorStatus standing, long now) {
    return switch (standing) {
      case ALIVE -> {
        silentSince.remove(holder);
        yield false;
      }
      case SILENT ->
          now - silentSince.computeIfAbsent(holder, _ -> now)
              >= settings.holderInquiry().toNanos() * SILENT_INQUIRIES;
      case UNREACHABLE, ENDED -> true;
    };
  }

  private static List<List<Map.Entry<Key, Intent>>> byTransaction(Map<Key, Intent> intents) {
    Map<TransactionId, List<Map.Entry<Key, Intent>>> grouped = new LinkedHashMap<>();
    for (Map.Entry<Key, Intent> entry : intents.entrySet()) {
      grouped
          .computeIfAbsent(entry.getValue().transaction(), _ -> new ArrayList<>())
          .add(Map.entry(entry.getKey(), entry.getValue()));
    }
    return List.copyOf(grouped.values());
  }

  private static Answer.Refused notAvailable() {
    return new Answer.Refused(Answer.Reason.LOCK_NOT_AVAILABLE, "could not obtain lock on row");
  }
}
