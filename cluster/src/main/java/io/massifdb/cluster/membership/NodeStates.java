package io.massifdb.cluster.membership;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.NodeId;

/// Names the state of a node for display.
public final class NodeStates {
  public static final String LIVE = "live";
  public static final String UNREACHABLE = "unreachable";

  private NodeStates() {}

  public static String of(NodeId node, StatusReport report) {
    NodeStanding standing = report.standings().getOrDefault(node, NodeStanding.ACTIVE);
    return switch (standing) {
      case RETIRED -> "retired";
      case DECOMMISSIONING -> report.replicasOn(node) == 0 ? "decommissioned" : "decommissioning";
      case ACTIVE -> {
        NodeReport said = report.nodes().get(node);
        if (report.unreachable().contains(node)) {
          yield UNREACHABLE;
        }
        yield said != null && said.draining() ? "draining" : LIVE;
      }
    };
  }
}
