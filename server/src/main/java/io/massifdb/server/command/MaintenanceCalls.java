package io.massifdb.server.command;

import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Implements `massif node drain` and `finalize`.
final class MaintenanceCalls {
  private static final Duration CALL = Duration.ofSeconds(60);

  private MaintenanceCalls() {}

  static void drain(NodeId node, AdminConnection connection) throws InterruptedException {
    var _ = connection.call(new ClusterRequest.Drain(node, false), ClusterRequest.Drain.TIME_MAX);
    List<Long> needy = rangesThatNeed(node, NodeCommand.report(connection));
    if (!needy.isEmpty()) {
      throw new IllegalStateException(
          "node %d is drained, but ranges %s would lose their majority if it stopped"
              .formatted(node.value(), needy.subList(0, Math.min(needy.size(), 20))));
    }
    System.out.println("node " + node.value() + " is drained and may be stopped");
  }

  static void undoDrain(NodeId node, AdminConnection connection) throws InterruptedException {
    var _ = connection.call(new ClusterRequest.Drain(node, true), CALL);
    System.out.println("node " + node.value() + " serves again");
  }

  static void finalizeUpgrade(AdminConnection connection) throws InterruptedException {
    if (!(connection.call(new ClusterRequest.Finalize(), CALL)
        instanceof ClusterReply.Versions versions)) {
      throw new IllegalStateException("unexpected answer to Finalize");
    }
    System.out.println("format version " + versions.active() + " is active");
    versions.leftovers().forEach(it -> System.out.println("warning: " + it));
  }

  /// Prints a notice if some node supports a version that is not yet active.
  static void printPendingUpgrade(ClusterReply.Versions versions) {
    int newest = versions.spoken().values().stream().mapToInt(VersionRange::newest).max().orElse(0);
    if (newest > versions.active()) {
      System.out.printf(
          "%nThe upgrade to format version %d is not finalized. When all nodes speak it, run:"
              + " massif node finalize%n",
          newest);
    }
  }

  private static List<Long> rangesThatNeed(NodeId node, StatusReport report) {
    List<NodeId> down = new ArrayList<>(report.unreachable());
    down.add(node);
    RangeHealth without = new RangeHealth(down, 0, SpanPlacements.DEFAULT);
    return report.ranges().stream()
        .filter(range -> range.replicas().contains(node))
        .filter(range ->
            without.state(range.start(), range.replicas(), range.learners())
                == RangeHealth.State.UNAVAILABLE)
        .map(RangeReport::id)
        .toList();
  }
}
