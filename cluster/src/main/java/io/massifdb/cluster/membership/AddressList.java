package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What one node knows of the members' addresses.
///
/// @param node the node itself; its generation is 0 until it has claimed its addresses
/// @param others the other members whose descriptors have a generation
/// @param ages the [ages][DirectoryAges] of the members' data directories, the node's own too
public record AddressList(
    String clusterId, NodeDescriptor node, List<NodeDescriptor> others, Map<NodeId, Long> ages) {
  /// The list of a node that belongs to no cluster.
  public static final AddressList EMPTY =
      new AddressList("", new NodeDescriptor(new NodeId(0), "", "", "", ""), List.of());

  public AddressList {
    others = List.copyOf(others);
    ages = Collections.unmodifiableMap(new TreeMap<>(ages));
  }

  public AddressList(String clusterId, NodeDescriptor node, List<NodeDescriptor> others) {
    this(clusterId, node, others, Map.of());
  }

  /// Returns 0 if the list has no age of that member.
  long ageOf(NodeId member) {
    return ages.getOrDefault(member, 0L);
  }
}
