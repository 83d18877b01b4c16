package io.massifdb.cluster.rpc;

import io.massifdb.kvapi.NodeId;
import java.util.Optional;

/// Where nodes can be reached; grows as the registry is read.
public interface AddressBook {
  Optional<String> rpcAddress(NodeId node);
}
