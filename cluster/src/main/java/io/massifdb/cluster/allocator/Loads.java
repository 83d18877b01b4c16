package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The load that the leases of each node serve, while a round is decided.
final class Loads {
  /// A range with less load adds nothing to a node, so its lease can go anywhere.
  private static final double WARM = 1;

  private final Thresholds thresholds;
  private final Map<NodeId, Double> byNode = new TreeMap<>();
  private final double limit;

  Loads(ClusterView view) {
    thresholds = view.thresholds();
    double sum = 0;
    for (Range range : view.ranges()) {
      if (range.leaseholder() != null) {
        byNode.merge(range.leaseholder(), range.load(), Double::sum);
        sum += range.load();
      }
    }
    double mean = sum / Math.max(1, view.live().size());
    limit = Math.max(thresholds.load(), mean * (1 + thresholds.loadTolerance()));
  }

  double of(NodeId node) {
    return byNode.getOrDefault(node, 0.0);
  }

  boolean isWarm(Range range) {
    return thresholds.byLoad() && range.load() >= WARM;
  }

  boolean isOverloaded(NodeId node) {
    return thresholds.byLoad() && of(node) > limit;
  }

  /// The busiest first.
  List<NodeId> overloaded() {
    return byNode.keySet().stream()
        .filter(this::isOverloaded)
        .sorted(Comparator.comparingDouble(this::of).reversed())
        .toList();
  }

  /// Whether the node can take the lease to even out counts without using any load tolerance.
  boolean hasRoom(NodeId node, Range range) {
    return !isWarm(range) || of(node) + range.load() <= limit / (1 + thresholds.loadTolerance());
  }

  /// Whether the taker would stay so far below the giver that noise cannot turn the move around.
  boolean relieves(NodeId giver, NodeId taker, double load) {
    return of(taker) + load <= of(giver) * (1 - thresholds.loadTolerance() / 2);
  }

  void move(NodeId from, NodeId to, double load) {
    byNode.merge(from, -load, Double::sum);
    byNode.merge(to, load, Double::sum);
  }
}
