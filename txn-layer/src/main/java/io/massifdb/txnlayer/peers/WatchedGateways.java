package io.massifdb.txnlayer.peers;

import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.ReclaimedLock;
import io.massifdb.kvapi.port.TransactionStatusSource;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.util.List;

/// Extends a [TransactionStatusSource] with the detection of lost gateways, so that waits for their
/// locks end quickly, and with the reclaiming of locks.
public record WatchedGateways(
    TransactionStatusSource gateways, PeerWatch peers, LockReclaim reclaim, LockLosses losses)
    implements TransactionStatusSource {
  @Override
  public CoordinatorStatus status(NodeId gateway, TransactionId transaction) {
    return gateways.status(gateway, transaction);
  }

  @Override
  public boolean isLost(NodeId gateway) {
    return peers.isLost(gateway);
  }

  @Override
  public List<ReclaimedLock> locksIn(KeySpan span, Timestamp now) {
    return reclaim.locksIn(span, peers, late -> losses.note(late, now));
  }

  @Override
  public void noteLoss(NodeId gateway, TransactionId transaction) {
    losses.note(gateway, transaction.begin());
  }

  @Override
  public void inheritLosses() {
    losses.inherit();
  }

  @Override
  public boolean mayHaveLostLocks(NodeId gateway, TransactionId transaction) {
    return losses.covers(gateway, transaction);
  }

  @Override
  public boolean isAdvancing(NodeId gateway, TransactionId transaction) {
    return !peers.isLost(gateway) && gateways.isAdvancing(gateway, transaction);
  }

  @Override
  public List<Key> onlyLocked(NodeId gateway, TransactionId transaction, List<Key> keys) {
    return peers.isLost(gateway) ? List.of() : gateways.onlyLocked(gateway, transaction, keys);
  }
}
