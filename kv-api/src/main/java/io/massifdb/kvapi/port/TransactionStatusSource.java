package io.massifdb.kvapi.port;

import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.List;

/// Asks a gateway about its transactions. Calls block briefly.
@FunctionalInterface
public interface TransactionStatusSource {
  /// Returns the transaction's status. When in doubt, it counts as alive.
  CoordinatorStatus status(NodeId gateway, TransactionId transaction);

  /// Whether the gateway is known to be unresponsive. Does not block.
  default boolean isLost(NodeId gateway) {
    return false;
  }

  /// Whether the transaction has just begun a statement or its commit; false if in doubt.
  default boolean isAdvancing(NodeId gateway, TransactionId transaction) {
    return false;
  }

  /// Returns the keys that the transaction has locked without changing their rows, or none if in
  /// doubt.
  default List<Key> onlyLocked(NodeId gateway, TransactionId transaction, List<Key> keys) {
    return List.of();
  }

  /// Returns the row locks in the span, latest first, from all gateways that answer promptly. For
  /// the other gateways, a loss up to `now` is recorded as by [#noteLoss].
  default List<ReclaimedLock> locksIn(KeySpan span, Timestamp now) {
    return List.of();
  }

  /// Durably records that a transaction which may be alive is about to lose row locks.
  ///
  /// @throws TimestampUnavailableException if the system range does not answer
  default void noteLoss(NodeId gateway, TransactionId transaction) {}

  /// Signals that this node takes over keys for which another node may have recorded lock losses.
  /// Does not block.
  default void inheritLosses() {}

  /// Throws as [#noteLoss] does.
  default boolean mayHaveLostLocks(NodeId gateway, TransactionId transaction) {
    return false;
  }
}
