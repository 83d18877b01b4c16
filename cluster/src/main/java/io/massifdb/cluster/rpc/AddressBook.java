package io.massifdb.cluster.rpc;

import io.massifdb.kvapi.NodeId;
import java.util.Optional;

/// Where nodes can be reached.
public interface AddressBook {
  Optional<String> rpcAddress(NodeId node);

  /// The latest known generation of the node's descriptor; 0 if none is known.
  default long generation(NodeId node) {
    return 0;
  }

  /// The age that this node's data directory had when the node started; 0 if it has none.
  default long ageAtStart() {
    return 0;
  }

  /// Whether the node is known to have had an older data directory than the one it started with.
  /// False for the age 0, which says nothing.
  default boolean isOutdated(NodeId node, long ageAtStart) {
    return false;
  }
}
