package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Pace;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.rangestore.concurrency.FinishedTransactions;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.RunDirectory;
import io.massifdb.rangestore.lease.LeaseState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Resolves the intents of finished transactions at a range's leaseholder, when their gateway does
/// not. Each transaction has at most one worker, which stops when the gateway's own resolution
/// requests arrive. Thread-safe.
final class IntentSettler {
  private static final int KEYS_PER_BATCH = 1_024;

  /// A sender whose last page is older than this has given up.
  private static final long ATTENDED_NANOS = Duration.ofSeconds(2).toNanos();

  private final Replica replica;
  private final Set<TransactionId> running = ConcurrentHashMap.newKeySet();
  private final Map<TransactionId, Long> attendedNanos = new ConcurrentHashMap<>();

  IntentSettler(Replica replica) {
    this.replica = replica;
  }

  /// Resolves the intents at these keys, best effort. Later requests will find any that remain.
  void resolveKeys(TransactionId transaction, List<Key> keys, @Nullable Timestamp committedAt) {
    int from = 0;
    while (from < keys.size()) {
      List<Request> requests = new ArrayList<>();
      for (Key key : keys.subList(from, Math.min(keys.size(), from + KEYS_PER_BATCH))) {
        requests.add(new Request.ResolveIntent(KeySpan.of(key), transaction, committedAt));
      }
      long done = execute(requests).stream().takeWhile(Answer.Done.class::isInstance).count();
      if (done == 0) {
        return;
      }
      from += (int) done;
    }
  }

  /// Resolves the runs that finished transactions have in the span, best effort.
  void resolveFinishedRuns(KeySpan span) {
    Map<TransactionId, List<Key>> firstKeys = new LinkedHashMap<>();
    for (RunDirectory.Entry run : replica.intentIndex().runs().overlapping(span)) {
      firstKeys.computeIfAbsent(run.owner(), _ -> new ArrayList<>()).add(run.span().start());
    }
    resolveIfFinished(firstKeys);
  }

  /// Does the same for the first page of single intents. Without latches it may miss some.
  void resolveFinishedSingles(KeySpan span) {
    Map<TransactionId, List<Key>> keys = new LinkedHashMap<>();
    int left = replica.intentIndex().limits().pageIntents();
    try (IntentCursor singles = replica.reader().singleIntentsIn(span)) {
      while (left-- > 0 && singles.advance()) {
        keys.computeIfAbsent(singles.intent().transaction(), _ -> new ArrayList<>())
            .add(singles.key());
      }
    }
    resolveIfFinished(keys);
  }

  private void resolveIfFinished(Map<TransactionId, List<Key>> keysByOwner) {
    keysByOwner.forEach((owner, keys) -> {
      FinishedTransactions.Outcome outcome = replica.services().intents().finished().find(owner);
      if (outcome != null) {
        resolveKeys(owner, keys, outcome.committedAt());
      }
    });
  }

  /// Resolves all intents of the transaction in the range, in the background.
  void start(TransactionId transaction, @Nullable Timestamp committedAt) {
    if (isAttended(transaction) || !running.add(transaction)) {
      return;
    }
    replica
        .services()
        .scheduler()
        .spawnBackground(
            "resolve " + replica.range(),
            () -> {
              try {
                resolvePages(transaction, committedAt);
              } finally {
                running.remove(transaction);
              }
            });
  }

  /// Whether the intent may be older than this lease. The leaseholder that it was announced to may
  /// then be gone, and with it the clean-up of a delegated commit.
  boolean mayPrecedeLease(Intent intent) {
    LeaseState lease = replica.leaseStates().present();
    return lease != null && !intent.timestamp().isAfter(lease.cache().lowWater());
  }

  /// Notes when another sender resolves a transaction by span, so that no worker duplicates that.
  void observe(Request first) {
    if (first instanceof Request.ResolveIntent resolve && !resolve.span().isPoint()) {
      long now = nanos();
      attendedNanos.values().removeIf(then -> now - then > ATTENDED_NANOS);
      attendedNanos.put(resolve.transaction(), now);
    }
  }

  private boolean isAttended(TransactionId transaction) {
    Long then = attendedNanos.get(transaction);
    return then != null && nanos() - then <= ATTENDED_NANOS;
  }

  private void resolvePages(TransactionId transaction, @Nullable Timestamp committedAt) {
    KeySpan rest = replica.state().span();
    for (Pace pace = Pace.begin(); rest != null && !isAttended(transaction); pace.afterStep()) {
      KeySpan own = rest.intersect(replica.state().span());
      KeySpan page = own == null ? null : ResolutionPage.firstIn(own, replica.intentIndex());
      if (page == null) {
        return;
      }
      List<Request> resolve = List.of(new Request.ResolveIntent(page, transaction, committedAt));
      if (!replica.awaitRoomFor(resolve, replica.settings().proposalWait())) {
        continue;
      }
      List<Answer> answers = execute(resolve);
      if (answers.contains(new Answer.Done())) {
        rest = rest.from(page.end());
      } else if (!answers.isEmpty() && answers.getFirst() instanceof Answer.Partial(Key resume)) {
        rest = rest.from(resume);
      } else {
        return;
      }
    }
  }

  /// Returns no answers if the range did not execute the batch.
  private List<Answer> execute(List<Request> requests) {
    Duration budget = replica.settings().proposalWait();
    BatchRequest batch =
        new BatchRequest(
            replica.range(),
            replica.state().descriptor().epoch(),
            null,
            requests,
            budget.toMillis());
    BatchResult result =
        new BatchExecution(replica, batch, Deadline.in(replica.services().clock(), budget)).run();
    return result instanceof BatchResult.Answers done ? done.answers() : List.of();
  }

  private long nanos() {
    return replica.services().clock().monotonicNanos();
  }
}
