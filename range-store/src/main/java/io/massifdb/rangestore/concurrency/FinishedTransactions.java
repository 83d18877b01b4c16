package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// Caches the outcomes of recently finished transactions. An outcome never changes, so a
/// leaseholder can handle the intents of these transactions without looking up their records.
///
/// Followers must not use it. Once all intents of a committed transaction are resolved, its record
/// is removed and it may be cached as aborted, while a lagging follower still has the intents.
/// Thread-safe.
public final class FinishedTransactions {
  private final Map<TransactionId, Outcome> outcomes = new ConcurrentHashMap<>();
  private final Queue<TransactionId> oldestFirst = new ConcurrentLinkedQueue<>();
  private final int entriesMax;

  /// `committedAt` is null for an aborted transaction.
  public record Outcome(@Nullable Timestamp committedAt) {}

  public FinishedTransactions(int entriesMax) {
    this.entriesMax = entriesMax;
  }

  public void add(TransactionId transaction, Outcome outcome) {
    if (outcomes.putIfAbsent(transaction, outcome) != null) {
      return;
    }
    oldestFirst.add(transaction);
    TransactionId oldest = outcomes.size() > entriesMax ? oldestFirst.poll() : null;
    if (oldest != null) {
      outcomes.remove(oldest);
    }
  }

  /// Null if the transaction is alive or this store does not know.
  public @Nullable Outcome find(TransactionId transaction) {
    return outcomes.get(transaction);
  }
}
