package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The ranges on which the short transactions of one unit work, as one round sees them. Short
/// requests are commits and reads by key. They say where the unit should be, and the load of all
/// requests says whether it fits there.
final class UnitLoad {
  /// @param shortRequests per second
  /// @param isUsed see [RangeMemory#isUsed]
  record Member(Range range, double shortRequests, boolean isUsed) {}

  private final List<Member> members = new ArrayList<>();
  private final Map<NodeId, Double> sent = new TreeMap<>();
  private double latestScans;
  private double averageScans;
  private double recentScans;

  /// @param gateways the short requests per second that each node sends
  void add(Range range, Map<NodeId, Float> gateways, boolean isUsed) {
    double sum = gateways.values().stream().mapToDouble(Float::doubleValue).sum();
    members.add(new Member(range, sum, isUsed));
    gateways.forEach((node, rate) -> sent.merge(node, rate.doubleValue(), Double::sum));
  }

  /// Counts the scans of any range of the unit, whether it is a member or not.
  void addScans(ScanMemory ofRange) {
    latestScans += ofRange.latest();
    averageScans += ofRange.average();
    recentScans += ofRange.recent();
  }

  /// The load of large scans in the last seconds.
  double latestScans() {
    return latestScans;
  }

  double averageScans() {
    return averageScans;
  }

  /// See [ScanMemory#recent].
  double recentScans() {
    return recentScans;
  }

  List<Member> members() {
    return members;
  }

  long bytes() {
    return members.stream().mapToLong(it -> it.range.bytes()).sum();
  }

  double load() {
    return members.stream().mapToDouble(it -> it.range.load()).sum();
  }

  /// The load that the node would gain if it got all leases.
  double loadOutside(NodeId node) {
    return members.stream()
        .filter(it -> !node.equals(it.range.leaseholder()))
        .mapToDouble(it -> it.range.load())
        .sum();
  }

  double shortRequests() {
    return shortRequestsOf(_ -> true);
  }

  double shortRequestsOf(Predicate<Range> ranges) {
    return members.stream()
        .filter(it -> ranges.test(it.range))
        .mapToDouble(Member::shortRequests)
        .sum();
  }

  /// The short requests per second for the ranges whose leases the node holds.
  double servedBy(NodeId node) {
    return shortRequestsOf(range -> node.equals(range.leaseholder()));
  }

  /// The short requests per second of the node's own clients.
  double sentBy(NodeId node) {
    return sent.getOrDefault(node, 0.0);
  }
}
