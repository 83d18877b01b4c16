package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Blocker;
import io.massifdb.rangestore.evaluation.BatchEvaluation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes a duplicate-key check wait for a transaction that changes the row, but not for one that
/// has only locked it. Writes are buffered at their gateway until the commit, so that gateway has
/// to be asked. Confined to the batch's thread.
final class DuplicateWaits {
  private final Replica replica;
  private final BatchRequest batch;
  private final Map<TransactionId, Set<Key>> onlyLocked = new HashMap<>();

  DuplicateWaits(Replica replica, BatchRequest batch) {
    this.replica = replica;
    this.batch = batch;
  }

  /// Returns what to wait for, or null if no transaction may be changing the row.
  @Nullable Obstacle at(Key key, WaitPolicy policy) {
    return mayChange(key)
        ? new Obstacle(
            key,
            LockStrength.SHARED,
            true,
            Map.of(),
            Timestamp.ZERO,
            policy,
            BatchEvaluation.AccessKind.DUPLICATE)
        : null;
  }

  /// Asks the holder's gateway, and returns true if there is no need to wait. No latch may be held.
  boolean passes(Key key) {
    Blocker holder = holder(key);
    if (holder != null && holder.gateway() != null) {
      List<Key> keys = batch.requests().stream().map(it -> it.span().start()).toList();
      onlyLocked.put(
          holder.transaction(),
          Set.copyOf(
              replica
                  .services()
                  .statuses()
                  .onlyLocked(holder.gateway(), holder.transaction(), keys)));
    }
    return !mayChange(key);
  }

  /// Whether requests are queued for another transaction's intent on the key.
  boolean isIntentAwaited(Key key) {
    Blocker holder = replica.concurrency().hasWaiters(key) ? holder(key) : null;
    return holder != null && holder.intent() != null;
  }

  /// Forgets the gateways' answers, because a holder may write while the batch waits for another.
  void forget() {
    onlyLocked.clear();
  }

  private boolean mayChange(Key key) {
    Blocker holder = holder(key);
    return holder != null
        && (holder.intent() != null
            || !onlyLocked.getOrDefault(holder.transaction(), Set.of()).contains(key));
  }

  private @Nullable Blocker holder(Key key) {
    TransactionId own = Objects.requireNonNull(batch.transaction()).id();
    List<Blocker> blockers = replica.concurrency().blockers(own, key, LockStrength.SHARED);
    // A prepared lock shows as an intent without values. The evaluation meets the real ones.
    return blockers.stream()
        .filter(it -> it.intent() == null || !it.intent().values().isEmpty())
        .findFirst()
        .orElse(null);
  }
}
