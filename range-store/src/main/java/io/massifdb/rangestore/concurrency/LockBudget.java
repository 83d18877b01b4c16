package io.massifdb.rangestore.concurrency;

import io.massifdb.rangestore.intents.IntentLimits;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts the row locks of a store. When they reach the limit, a transaction that already holds
/// many shared ones in a range has them replaced by [SpanLocks]. One that holds many exclusive ones
/// gets no more there. Its reads stay guarded, so a conflict then fails its commit instead of
/// making the other transaction wait (R12). Thread-safe.
public final class LockBudget {
  private final AtomicInteger held = new AtomicInteger();
  private final IntentLimits limits;

  public LockBudget(IntentLimits limits) {
    this.limits = limits;
  }

  public int held() {
    return held.get();
  }

  /// May a transaction that holds this many shared, or exclusive, locks in a range have another
  /// one?
  boolean allowsMore(int ownLocks) {
    // A transaction that holds half the limit stops at the limit. Smaller ones may exceed it, so
    // that they can go on until they turn their locks into intents.
    int limit = limits.storeLocks();
    return ownLocks < limits.pageIntents()
        || held.get() < (ownLocks < limit / 2 ? 2L * limit : limit);
  }

  boolean areMany(int ownLocks) {
    return ownLocks > limits.many();
  }

  void add(int locks) {
    held.addAndGet(locks);
  }
}
