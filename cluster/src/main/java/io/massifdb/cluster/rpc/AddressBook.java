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
}
