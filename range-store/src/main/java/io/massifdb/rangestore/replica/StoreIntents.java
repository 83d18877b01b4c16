package io.massifdb.rangestore.replica;

import io.massifdb.rangestore.concurrency.FinishedTransactions;
import io.massifdb.rangestore.concurrency.LockBudget;
import io.massifdb.rangestore.mvcc.IntentLimits;

/** What the replicas of a store share to keep large transactions within bounds. */
public record StoreIntents(
    IntentLimits limits, FinishedTransactions finished, LockBudget locks, RowFates rowFates) {
  public StoreIntents(IntentLimits limits) {
    this(
        limits,
        new FinishedTransactions(limits.finishedTransactions()),
        new LockBudget(limits),
        new RowFates());
  }
}
