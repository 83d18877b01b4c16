package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.List;

/// What one node knows of the members' addresses.
///
/// @param node the node itself; its generation is 0 until it has claimed its addresses
/// @param others the other members whose descriptors have a generation
public record AddressList(String clusterId, NodeDescriptor node, List<NodeDescriptor> others) {
  /// The list of a node that belongs to no cluster.
  public static final AddressList EMPTY =
      new AddressList("", new NodeDescriptor(new NodeId(0), "", "", "", ""), List.of());

  public AddressList {
    others = List.copyOf(others);
  }
}
