package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.TransactionId;
import java.util.List;

/**
 * Where a waiter stands.
 *
 * @param holders of the key, but the waiter itself
 * @param ahead how many waiters stand before it
 * @param inCycle a holder waits in this range, itself or through others, for the waiter
 */
public record QueuePlace(List<Holder> holders, int ahead, boolean inCycle) {
  /** A lock, or an intent, which counts as an exclusive one. */
  public record Holder(TransactionId transaction, LockStrength strength, boolean intent) {}
}
