package io.massifdb.txnlayer.peers;

import io.massifdb.kvapi.CoordinatorStanding;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.TransactionStatusSource;

/** Takes a gateway that is lost for unreachable, so that nobody waits long for what it holds. */
public record WatchedGateways(TransactionStatusSource gateways, PeerWatch peers)
    implements TransactionStatusSource {
  @Override
  public CoordinatorStanding standing(NodeId gateway, TransactionId transaction) {
    return isLost(gateway)
        ? CoordinatorStanding.UNREACHABLE
        : gateways.standing(gateway, transaction);
  }

  @Override
  public boolean isLost(NodeId gateway) {
    return peers.isLost(gateway);
  }
}
