package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.List;

/// This node's permanent identity.
///
/// @param founders the members at initialisation, which determine the first ranges' replicas
public record Identity(String clusterId, NodeId self, List<NodeDescriptor> founders) {
  public Identity {
    founders = List.copyOf(founders);
  }
}
