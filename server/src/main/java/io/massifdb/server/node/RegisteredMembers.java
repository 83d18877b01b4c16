package io.massifdb.server.node;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.List;
import java.util.stream.Stream;

/// The members that have a say in the active version, from the registry.
record RegisteredMembers(NodeRegistry registry, List<NodeDescriptor> founders, ClusterStatus status)
    implements ClusterVersion.Members {
  @Override
  public List<NodeId> all() {
    return Stream.concat(founders.stream(), registry.read().stream())
        .map(NodeDescriptor::id)
        .distinct()
        .toList();
  }

  @Override
  public boolean hasLeft(NodeId node) {
    return switch (registry.standings().getOrDefault(node, NodeStanding.ACTIVE)) {
      case ACTIVE -> false;
      case RETIRED -> true;
      case DECOMMISSIONING -> {
        StatusReport report = status.gather();
        yield !report.ranges().isEmpty() && report.replicasOn(node) == 0;
      }
    };
  }
}
