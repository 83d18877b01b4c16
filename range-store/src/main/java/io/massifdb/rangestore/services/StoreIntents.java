package io.massifdb.rangestore.services;

import io.massifdb.rangestore.concurrency.FinishedTransactions;
import io.massifdb.rangestore.concurrency.LockBudget;
import io.massifdb.rangestore.mvcc.IntentLimits;

/**
 * What the replicas of a store share to keep large transactions within bounds.
 *
 * @param finished the fates that records have told
 * @param announced the commits that gateways have told, whose records may still say STAGING
 */
public record StoreIntents(
    IntentLimits limits,
    FinishedTransactions finished,
    FinishedTransactions announced,
    LockBudget locks,
    RowFates rowFates) {
  public StoreIntents(IntentLimits limits) {
    this(
        limits,
        new FinishedTransactions(limits.finishedTransactions()),
        new FinishedTransactions(limits.finishedTransactions()),
        new LockBudget(limits),
        new RowFates());
  }
}
