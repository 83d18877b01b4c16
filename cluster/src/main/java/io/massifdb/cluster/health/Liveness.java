package io.massifdb.cluster.health;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.List;
import java.util.Set;

/// The cluster as one node saw it at its last check.
///
/// @param down members that do not answer, retired ones included
/// @param lostPeers those of them that are active, and so should answer
/// @param wantedVoters 0 while the cluster is too small for the allocator to add voters
public record Liveness(Set<NodeId> down, int lostPeers, int wantedVoters) {
  static final Liveness UNCHECKED = new Liveness(Set.of(), 0, 0);

  public record RangeCounts(int ranges, int underReplicated, int unavailable) {}

  /// Counts the ranges of which `self` is the live voter with the lowest number. So the sum over
  /// the nodes has each range once, whether or not it has a leader.
  public RangeCounts count(NodeId self, List<RangeDescriptor> ranges, SpanPlacements placements) {
    RangeHealth health = new RangeHealth(List.copyOf(down), wantedVoters, placements);
    int counted = 0;
    int underReplicated = 0;
    int unavailable = 0;
    for (RangeDescriptor range : ranges) {
      List<NodeId> voters =
          range.replicas().stream()
              .filter(it -> !it.learner())
              .map(ReplicaDescriptor::node)
              .toList();
      List<NodeId> live = voters.stream().filter(node -> !down.contains(node)).sorted().toList();
      if (!live.isEmpty() && live.getFirst().equals(self)) {
        counted++;
        RangeHealth.State state = health.state(range.span().start(), voters, List.of());
        underReplicated += state == RangeHealth.State.UNDER_REPLICATED ? 1 : 0;
        unavailable += state == RangeHealth.State.UNAVAILABLE ? 1 : 0;
      }
    }
    return new RangeCounts(counted, underReplicated, unavailable);
  }
}
