package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The ranges on which the short transactions of one database work, as one round sees them.
final class DatabaseLoad {
  /// The factor by which a gateway must out-send the current home to replace it.
  private static final double TIMES_MORE = 1.5;

  private final List<Range> ranges = new ArrayList<>();
  private final Map<NodeId, Double> sent = new TreeMap<>();
  private final Map<NodeId, Double> served = new TreeMap<>();

  /// @param range has a leaseholder
  void add(Range range, Map<NodeId, Float> gateways) {
    ranges.add(range);
    gateways.forEach((node, rate) -> sent.merge(node, rate.doubleValue(), Double::sum));
    served.merge(Objects.requireNonNull(range.leaseholder()), range.load(), Double::sum);
  }

  List<Range> ranges() {
    return ranges;
  }

  long bytes() {
    return ranges.stream().mapToLong(Range::bytes).sum();
  }

  /// Commits and reads by key per second.
  double shortLoad() {
    return sent.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  double load() {
    return ranges.stream().mapToDouble(Range::load).sum();
  }

  double servedBy(NodeId node) {
    return served.getOrDefault(node, 0.0);
  }

  private double sentBy(NodeId node) {
    return sent.getOrDefault(node, 0.0);
  }

  /// Picks the current home, or else the node that serves most of the load, unless another gateway
  /// sends clearly more requests. Returns null if the zone configuration of the busiest range
  /// allows no live node.
  @Nullable NodeId bestNode(ClusterView view, @Nullable NodeId before) {
    Range busiest = Collections.max(ranges, Comparator.comparingDouble(Range::load));
    List<NodeId> allowed = view.live().stream().filter(node -> view.suits(node, busiest)).toList();
    if (allowed.isEmpty()) {
      return null;
    }
    NodeId present =
        before != null && allowed.contains(before)
            ? before
            : Collections.max(allowed, Comparator.comparingDouble(this::servedBy));
    NodeId gateway = Collections.max(allowed, Comparator.comparingDouble(this::sentBy));
    return sentBy(gateway) > TIMES_MORE * sentBy(present) ? gateway : present;
  }
}
