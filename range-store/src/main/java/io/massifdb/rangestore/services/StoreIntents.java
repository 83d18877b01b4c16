package io.massifdb.rangestore.services;

import io.massifdb.rangestore.concurrency.FinishedTransactions;
import io.massifdb.rangestore.concurrency.LockBudget;
import io.massifdb.rangestore.intents.IntentLimits;

/// The state that a store's replicas share to bound the cost of large transactions.
///
/// @param finished the outcomes learned from records
/// @param announced the commits that gateways have announced, whose records may still say STAGING
public record StoreIntents(
    IntentLimits limits,
    FinishedTransactions finished,
    FinishedTransactions announced,
    LockBudget locks,
    RowOutcomes rowOutcomes) {
  public StoreIntents(IntentLimits limits) {
    this(
        limits,
        new FinishedTransactions(limits.finishedTransactions()),
        new FinishedTransactions(limits.finishedTransactions()),
        new LockBudget(limits),
        new RowOutcomes());
  }
}
