package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.changes.ChangeLog;
import io.massifdb.rangestore.changes.IntentWalk;
import io.massifdb.rangestore.changes.IntentWalk.Found;
import io.massifdb.rangestore.changes.QuietIntents;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Outcome;
import io.massifdb.rangestore.concurrency.TransactionPusher;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.services.StoreServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Ensures that no intent in some spans will later become a version at or below a timestamp. The
/// timestamp cache must already keep new ones out. It resolves the intents of transactions that
/// committed there, pushes open transactions, and waits for committing ones. It joins no lock
/// queue, so it blocks nobody. Confined to the request's thread.
final class IntentClearance {
  private static final Duration PAUSE_MIN = Duration.ofMillis(1);

  private final Replica replica;
  private final StoreServices services;
  private final TransactionPusher pusher;
  private final Timestamp upTo;
  private final @Nullable QuietIntents quiet;
  private final long watched;
  private final Deadline deadline;

  /// Transactions that are aborted, or commit above `upTo`.
  private final Set<TransactionId> passed = new HashSet<>();

  private final Map<TransactionId, CoordinatorStatus> standings = new HashMap<>();

  /// A local copy, since the store's cache may evict an outcome between two checks.
  private final Map<TransactionId, Outcome> outcomes = new HashMap<>();

  /// Must be created before the spans are latched.
  IntentClearance(Replica replica, Timestamp upTo, @Nullable ChangeLog log, Deadline deadline) {
    this.replica = replica;
    this.services = replica.services();
    this.pusher = new TransactionPusher(services.sender());
    this.upTo = upTo;
    this.quiet = log == null ? null : log.intents();
    this.watched = quiet == null ? 0 : quiet.watched();
    this.deadline = deadline;
  }

  /// Returns the leading part of the spans that it has cleared; null if the deadline came first.
  @Nullable KeySpans clear(KeySpans spans) throws InterruptedException {
    KeySpans page = spans;
    Backoff backoff = new Backoff("change-intents", this::pauseAfter);
    Deadline inquiry = Deadline.in(services.clock(), replica.settings().holderInquiry());
    for (int attempt = 1; ; attempt++) {
      IntentWalk walk = new IntentWalk(replica.reader(), upTo, quiet, watched, this::hasEnded);
      page = walk.over(page);
      List<Found> met = new ArrayList<>(walk.found());
      met.removeIf(this::isPassed);
      if (inquiry.hasPassed()) {
        met.stream().limit(2).forEach(one -> askGateway(one.intent()));
        inquiry = Deadline.in(services.clock(), replica.settings().holderInquiry());
      }
      met.forEach(this::settle);
      if (met.stream().allMatch(this::isPassed)) {
        return page;
      }
      if (deadline.hasPassed()) {
        return null;
      }
      backoff.pause(services.clock(), attempt);
    }
  }

  /// The second look follows at once, because the first has settled what it could.
  private Duration pauseAfter(int attempt) {
    Duration growing = PAUSE_MIN.multipliedBy((1L << Math.min(attempt - 1, 30)) - 1);
    return Collections.min(List.of(growing, replica.settings().waitRound()));
  }

  private boolean isPassed(Found met) {
    return passed.contains(met.intent().transaction());
  }

  private boolean hasEnded(TransactionId transaction) {
    return outcome(transaction) != null;
  }

  private @Nullable Outcome outcome(TransactionId transaction) {
    return outcomes.computeIfAbsent(transaction, services.intents().finished()::find);
  }

  /// Asks the gateway, because a push need not wait for a transaction whose gateway is gone
  /// (scenario F34).
  private void askGateway(Intent intent) {
    standings.put(
        intent.transaction(), services.statuses().status(intent.gateway(), intent.transaction()));
  }

  private void settle(Found met) {
    TransactionId transaction = met.intent().transaction();
    Outcome outcome = outcome(transaction);
    if (outcome == null) {
      RecordState state =
          pusher.push(
              met.intent(),
              upTo,
              standings.getOrDefault(transaction, CoordinatorStatus.ALIVE),
              deadline.remainingUpTo(replica.settings().proposalWait()));
      outcome = TransactionPusher.outcomeOf(state);
      if (outcome == null) {
        if (commitsLater(state)) {
          passed.add(transaction);
        }
        return;
      }
      outcomes.put(transaction, outcome);
      services.intents().finished().add(transaction, outcome);
    }
    Timestamp committedAt = outcome.committedAt();
    if (committedAt != null && !committedAt.isAfter(upTo)) {
      replica.settler().resolveKeys(transaction, met.keys(), committedAt);
      return;
    }
    passed.add(transaction);
    if (met.keys().size() > services.intents().limits().many()) {
      replica.settler().start(transaction, committedAt);
    }
  }

  private boolean commitsLater(@Nullable RecordState state) {
    return (state instanceof RecordState.Pending pending
            && !pending.finishing()
            && !pending.floor().isBefore(upTo))
        || (state instanceof RecordState.Staging staging && staging.at().isAfter(upTo));
  }
}
