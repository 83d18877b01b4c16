package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;

/// The oracle's evictions (R13), as the catalog's leases and locks use them. Thread-safe.
public interface EvictionService {
  /// Returns the evictions that came with any timestamp that this node has received.
  Evictions evictions();

  /// Asks the oracle to end the gateway's lease with this expiry. It does so if it has not heard
  /// the gateway for long enough, or if the gateway is this node, whose former process held the
  /// lease. Blocks.
  ///
  /// @return whether the lease has ended, early or not
  boolean evict(NodeId gateway, Timestamp expiry, Duration budget);

  /// Whether the oracle has answered so recently that this node would know of its own eviction.
  boolean isInContact();
}
