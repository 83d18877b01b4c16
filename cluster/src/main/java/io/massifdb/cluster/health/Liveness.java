package io.massifdb.cluster.health;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// The cluster as one node saw it at its last check.
///
/// @param down members that do not answer, retired ones included
/// @param lostPeers those of them that are active, and so should answer
/// @param wantedVoters 0 while the cluster is too small for the allocator to add voters
public record Liveness(Set<NodeId> down, int lostPeers, int wantedVoters) {
  static final Liveness UNCHECKED = new Liveness(Set.of(), 0, 0);

  public record RangeCounts(int ranges, int underReplicated, int unavailable) {}

  /// Counts the ranges whose majority depends on `self`. A range does not count if it has lost its
  /// majority already, or has too few voters ever to spare one.
  ///
  /// @param isReliable whether another node has caught up and is not about to stop
  public int rangesThatNeed(
      NodeId self, List<RangeDescriptor> ranges, Predicate<NodeId> isReliable) {
    int needy = 0;
    for (RangeDescriptor range : ranges) {
      List<NodeId> voters = voters(range);
      int majority = voters.size() / 2 + 1;
      List<NodeId> others =
          voters.stream().filter(it -> !it.equals(self) && !down.contains(it)).toList();
      if (voters.contains(self)
          && voters.size() > majority
          && others.size() + 1 >= majority
          && others.stream().filter(isReliable).count() < majority) {
        needy++;
      }
    }
    return needy;
  }

  private static List<NodeId> voters(RangeDescriptor range) {
    return range.replicas().stream()
        .filter(it -> !it.learner())
        .map(ReplicaDescriptor::node)
        .toList();
  }

  /// Counts the ranges of which `self` is the live voter with the lowest number. So the sum over
  /// the nodes has each range once, whether or not it has a leader.
  public RangeCounts count(NodeId self, List<RangeDescriptor> ranges, SpanPlacements placements) {
    RangeHealth health = new RangeHealth(List.copyOf(down), wantedVoters, placements);
    int counted = 0;
    int underReplicated = 0;
    int unavailable = 0;
    for (RangeDescriptor range : ranges) {
      List<NodeId> voters = voters(range);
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
