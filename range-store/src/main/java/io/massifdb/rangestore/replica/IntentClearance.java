package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.CoordinatorStanding;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.RecordState;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Fate;
import io.massifdb.rangestore.mvcc.Intent;
import io.massifdb.rangestore.mvcc.IntentCursor;
import io.massifdb.rangestore.mvcc.MvccReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sees to it that no intent of some spans will ever become a version at or below a timestamp, after
 * the timestamp cache has shut new ones out. It resolves the intents of transactions that committed
 * there, pushes open transactions, and waits for those that are committing. It stands in no lock
 * queue, so nobody waits for it. Confined to the request's thread.
 */
final class IntentClearance {
  private static final Duration PAUSE_MIN = Duration.ofMillis(1);

  private final Replica replica;
  private final StoreServices services;
  private final TransactionPusher pusher;
  private final Timestamp upTo;
  private final Deadline deadline;

  /** Transactions that are aborted, or commit above {@code upTo}. */
  private final Set<TransactionId> passed = new HashSet<>();

  private final Map<TransactionId, CoordinatorStanding> standings = new HashMap<>();

  /** The intents of one transaction that are in the way, and any one of them. */
  private record Met(Intent intent, List<Key> keys) {}

  IntentClearance(Replica replica, Timestamp upTo, Deadline deadline) {
    this.replica = replica;
    this.services = replica.services();
    this.pusher = new TransactionPusher(services.sender());
    this.upTo = upTo;
    this.deadline = deadline;
  }

  /** Returns the leading part of the spans that it has cleared; null if the deadline came first. */
  @Nullable KeySpans clear(KeySpans spans) throws InterruptedException {
    KeySpans page = spans;
    Duration pause = Duration.ZERO;
    Deadline inquiry = Deadline.after(services.clock(), replica.settings().holderInquiry());
    while (true) {
      Map<TransactionId, Met> met = new LinkedHashMap<>();
      page = walk(page, met);
      if (inquiry.isPast()) {
        met.values().stream().limit(2).forEach(one -> askGateway(one.intent()));
        inquiry = Deadline.after(services.clock(), replica.settings().holderInquiry());
      }
      met.values().forEach(this::settle);
      if (passed.containsAll(met.keySet())) {
        return page;
      }
      if (deadline.isPast()) {
        return null;
      }
      services.clock().sleep(pause);
      pause =
          Collections.min(
              List.of(pause.multipliedBy(2).plus(PAUSE_MIN), replica.settings().waitRound()));
    }
  }

  /** Collects what is in the way in one page of intents, and returns the page. */
  private KeySpans walk(KeySpans spans, Map<TransactionId, Met> met) {
    MvccReader reader = replica.reader();
    int left = 8 * services.intents().limits().pageIntents();
    for (KeySpan span : spans.all()) {
      try (IntentCursor cursor = reader.intentsIn(span)) {
        while (cursor.advance()) {
          if (left-- == 0) {
            return Objects.requireNonNull(spans.within(new KeySpan(Key.MIN, cursor.key())));
          }
          Work.checkpoint();
          Intent intent = cursor.intent();
          if (!intent.timestamp().isAfter(upTo) && !passed.contains(intent.transaction())) {
            met.computeIfAbsent(intent.transaction(), _ -> new Met(intent, new ArrayList<>()))
                .keys()
                .add(cursor.key());
          }
        }
      }
    }
    return spans;
  }

  /** The record of a transaction whose gateway is gone need not be waited for (F34). */
  private void askGateway(Intent intent) {
    standings.put(
        intent.transaction(), services.statuses().standing(intent.gateway(), intent.transaction()));
  }

  private void settle(Met met) {
    TransactionId transaction = met.intent().transaction();
    Fate fate = services.intents().finished().find(transaction);
    if (fate == null) {
      RecordState state =
          pusher.push(
              met.intent(),
              upTo,
              standings.getOrDefault(transaction, CoordinatorStanding.ALIVE),
              deadline.atMost(replica.settings().proposalWait()));
      fate = TransactionPusher.fateOf(state);
      if (fate == null) {
        if (commitsLater(state)) {
          passed.add(transaction);
        }
        return;
      }
      services.intents().finished().add(transaction, fate);
    }
    Timestamp committedAt = fate.committedAt();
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
