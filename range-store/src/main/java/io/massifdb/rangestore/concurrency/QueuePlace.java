package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A waiter's position in the queue of a key.
///
/// @param holders the holders that block the waiter
/// @param ahead the number of waiters before it
/// @param inCycle a holder waits for the waiter in this range, directly or through others
public record QueuePlace(List<Holder> holders, int ahead, boolean inCycle) {
  /// A lock, or an intent, which counts as an exclusive one.
  public record Holder(
      TransactionId transaction, @Nullable NodeId gateway, LockStrength strength, boolean intent) {}
}
