package io.massifdb.server.node;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.cluster.ClusterReply.StatusReport;
import io.massifdb.server.cluster.NodeStanding;
import io.massifdb.server.version.ClusterVersion;
import java.util.List;
import java.util.stream.Stream;

/** The members that have a say in the active version, from the registry. */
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
