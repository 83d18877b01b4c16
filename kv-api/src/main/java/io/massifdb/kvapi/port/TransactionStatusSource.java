package io.massifdb.kvapi.port;

import io.massifdb.kvapi.CoordinatorStanding;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.util.List;

/** Asks a gateway about a transaction of its own. Blocks shortly. */
@FunctionalInterface
public interface TransactionStatusSource {
  /** In doubt a transaction is alive. */
  CoordinatorStanding standing(NodeId gateway, TransactionId transaction);

  /** Whether the gateway is known to answer nothing any more. Does not block. */
  default boolean isLost(NodeId gateway) {
    return false;
  }

  /**
   * Those of the keys that the transaction has locked without changing their rows; in doubt none.
   */
  default List<Key> onlyLocked(NodeId gateway, TransactionId transaction, List<Key> keys) {
    return List.of();
  }

  /**
   * The row locks in the span, of all gateways that answer soon, latest first. The others are noted
   * as by {@link #noteLoss}, up to {@code now}.
   */
  default List<ReclaimedLock> locksIn(KeySpan span, Timestamp now) {
    return List.of();
  }

  /**
   * Records for good that a transaction which may be alive is about to lose row locks.
   *
   * @throws TimestampUnavailableException if the system range does not answer
   */
  default void noteLoss(NodeId gateway, TransactionId transaction) {}

  /** This node takes over keys whose losses another may have recorded. Does not block. */
  default void inheritLosses() {}

  /** Throws as {@link #noteLoss} does. */
  default boolean mayHaveLostLocks(NodeId gateway, TransactionId transaction) {
    return false;
  }
}
