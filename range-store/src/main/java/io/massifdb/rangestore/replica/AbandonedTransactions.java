package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Outcome;
import io.massifdb.rangestore.concurrency.HeldLock;
import io.massifdb.rangestore.concurrency.PreparedLock;
import io.massifdb.rangestore.concurrency.TransactionPusher;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.mvcc.MvccReader.FoundRecord;
import io.massifdb.rangestore.mvcc.TransactionRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Cleans up what coordinators left behind in a range and no request has run into since. It pushes
/// the transactions of old intents and records, and resolves those that have ended. It removes a
/// COMMITTED record when all its intents are resolved, and an ABORTED one at or below the record
/// threshold (R10). It also drops old locks whose gateway does not know the holder, since the
/// answer that granted them may have been lost.
final class AbandonedTransactions {
  private static final int TRANSACTIONS_MAX = 2_000;
  private static final int INTENTS_PER_ROUND = 10_000;
  private static final int RECORDS_MAX = 1_000;
  private static final int RESOLVED_AT_ONCE = 100;
  private static final int HOLDERS_MAX = 100;
  private static final Duration BUDGET = Duration.ofSeconds(5);

  private final Replica replica;
  private final TransactionPusher pusher;

  /// Where the next round starts, so that no round reads all intents of a large transaction.
  private Key resume = Key.MIN;

  AbandonedTransactions(Replica replica) {
    this.replica = replica;
    pusher = new TransactionPusher(replica.services().sender());
  }

  /// Cleans up after all attempts that began at or before `begun`.
  void finish(Timestamp begun) {
    locks(begun);
    preparedLocks(begun);
    intents(begun);
    for (FoundRecord found : replica.reader().records(replica.state().span(), begun, RECORDS_MAX)) {
      if (!replica.isLeaseholder()) {
        return;
      }
      record(found);
    }
  }

  private void locks(Timestamp begun) {
    Map<TransactionId, NodeId> holders = new LinkedHashMap<>();
    for (HeldLock lock : replica.concurrency().heldLocks(KeySpan.ALL)) {
      if (!lock.transaction().begin().isAfter(begun) && holders.size() < HOLDERS_MAX) {
        holders.put(lock.transaction(), lock.gateway());
      }
    }
    holders.forEach((holder, gateway) -> {
      if (replica.services().statuses().status(gateway, holder) == CoordinatorStatus.ENDED) {
        replica.concurrency().release(holder, KeySpan.ALL);
      }
    });
  }

  private void preparedLocks(Timestamp begun) {
    for (PreparedLock lock : replica.concurrency().preparedSamples()) {
      Outcome outcome =
          lock.transaction().begin().isAfter(begun)
              ? null
              : TransactionPusher.outcomeOf(
                  pusher.push(lock.anchor(), lock.transaction(), Timestamp.ZERO, BUDGET));
      if (outcome != null) {
        var _ =
            resolveToTheEnd(
                List.of(
                    new Request.ResolveIntent(
                        lock.span(), lock.transaction(), outcome.committedAt())));
      }
    }
  }

  /// A recovery from a lost majority can lose the listing, and nobody could then end the
  /// transaction. Another may have taken its key, so the copy gets one of its own.
  private void keepListed(TransactionId transaction, KeyValue listing) {
    KvSender sender = replica.services().sender();
    if (sender.send(new Request.MetaGet(listing.key()), BUDGET) instanceof Answer.Value found
        && !Arrays.equals(found.value(), listing.value())) {
      Key own =
          Keys.append(
              listing.key(), new ByteSink(Long.BYTES).i64(transaction.begin().value()).toBytes());
      var _ = sender.send(new Request.MetaPut(own, listing.value(), null), BUDGET);
    }
  }

  private void intents(Timestamp begun) {
    int many = replica.services().intents().limits().many();
    Map<TransactionId, Key> anchors = new LinkedHashMap<>();
    Map<TransactionId, List<Key>> keys = new LinkedHashMap<>();
    KeySpan range = replica.state().span();
    KeySpan rest = range.contains(resume) ? new KeySpan(resume, range.end()) : range;
    resume = Key.MIN;
    try (IntentCursor cursor = replica.reader().intentsIn(rest)) {
      for (int seen = 0; anchors.size() < TRANSACTIONS_MAX && cursor.advance(); seen++) {
        if (seen == INTENTS_PER_ROUND) {
          resume = cursor.key();
          break;
        }
        Work.giveWay();
        Intent intent = cursor.intent();
        if (!intent.transaction().begin().isAfter(begun)) {
          anchors.putIfAbsent(intent.transaction(), intent.anchor());
          List<Key> own = keys.computeIfAbsent(intent.transaction(), _ -> new ArrayList<>());
          if (own.size() <= many) {
            own.add(cursor.key());
          }
        }
      }
    }
    anchors.forEach((transaction, anchor) -> {
      Outcome outcome =
          TransactionPusher.outcomeOf(pusher.push(anchor, transaction, Timestamp.ZERO, BUDGET));
      if (outcome == null) {
        return;
      }
      List<Key> own = keys.getOrDefault(transaction, List.of());
      if (own.size() > many) {
        replica.services().intents().finished().add(transaction, outcome);
        replica.settler().start(transaction, outcome.committedAt());
      } else {
        replica.settler().resolveKeys(transaction, own, outcome.committedAt());
      }
    });
  }

  private void record(FoundRecord found) {
    switch (found.record()) {
      case TransactionRecord.Pending _ -> push(found);
      case TransactionRecord.Staging _ -> push(found);
      case TransactionRecord.Prepared prepared ->
          keepListed(found.transaction(), prepared.listing());
      case TransactionRecord.Committed committed -> {
        if (resolve(found.transaction(), committed)) {
          remove(found);
        }
      }
      case TransactionRecord.Aborted _ -> {
        if (found.transaction().begin().compareTo(replica.state().recordThreshold()) <= 0) {
          remove(found);
        }
      }
    }
  }

  private void push(FoundRecord found) {
    pusher.push(found.anchor(), found.transaction(), Timestamp.ZERO, BUDGET);
  }

  private void remove(FoundRecord found) {
    replica
        .services()
        .sender()
        .send(new Request.RemoveRecord(found.anchor(), found.transaction()), BUDGET);
  }

  /// Resolves the transaction's intents in all ranges, and returns whether that succeeded.
  private boolean resolve(TransactionId transaction, TransactionRecord.Committed committed) {
    List<List<Request.ResolveIntent>> batches = new ArrayList<>();
    List<Request.ResolveIntent> here = new ArrayList<>();
    KeySpan range = replica.state().span();
    List<KeySpan> spans = new ArrayList<>(committed.writes());
    spans.sort(Comparator.comparing(KeySpan::start));
    for (KeySpan span : spans) {
      Request.ResolveIntent resolve = new Request.ResolveIntent(span, transaction, committed.at());
      if (!range.contains(span)) {
        batches.add(List.of(resolve));
        continue;
      }
      here.add(resolve);
      if (here.size() == RESOLVED_AT_ONCE) {
        batches.add(List.copyOf(here));
        here.clear();
      }
    }
    if (!here.isEmpty()) {
      batches.add(here);
    }
    return batches.stream().allMatch(this::resolveToTheEnd);
  }

  /// The requests are in key order; so are the answers, also of a request that spans ranges.
  private boolean resolveToTheEnd(List<Request.ResolveIntent> batch) {
    List<Request.ResolveIntent> open = batch;
    while (true) {
      Work.giveWay();
      Answer unfinished =
          replica.services().sender().send(null, List.copyOf(open), BUDGET).stream()
              .filter(answer -> !(answer instanceof Answer.Done))
              .findFirst()
              .orElse(null);
      if (!(unfinished instanceof Answer.Partial(Key resume))) {
        return unfinished == null;
      }
      List<Request.ResolveIntent> rest = new ArrayList<>();
      for (Request.ResolveIntent resolve : open) {
        KeySpan span = resolve.span().from(resume);
        if (span != null) {
          rest.add(new Request.ResolveIntent(span, resolve.transaction(), resolve.committedAt()));
        }
      }
      open = rest;
    }
  }
}
