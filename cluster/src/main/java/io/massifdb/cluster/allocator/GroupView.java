package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The tenant groups that are in use, as one round sees them. All loads are [Weight]s.
///
/// @param ranges the ids of their ranges, which neither counts nor [LoadBalance] move
/// @param cuts where to split, by range id
/// @param bundles empty while the groups have too little load to move anything
/// @param otherLeases the work of each node for the leases of other tables
/// @param otherFollowers the same as a follower
/// @param oracle the work of the oracle, on its node
/// @param isSettling whether something has moved lately, so that smaller gains count
/// @param shortRequests those of all groups, per second
record GroupView(
    Set<Long> ranges,
    Map<Long, List<Key>> cuts,
    List<Bundle> bundles,
    Map<NodeId, Double> otherLeases,
    Map<NodeId, Double> otherFollowers,
    Map<NodeId, Double> oracle,
    boolean isSettling,
    double shortRequests) {
  static final GroupView NONE = resting(Set.of(), Map.of());

  /// @param leaseholder the last that is known
  /// @param lease what the range costs its leaseholder
  /// @param follower what it costs each other voter
  record Member(Range range, NodeId leaseholder, double lease, double follower) {}

  /// Ranges whose leases belong on one node. Most are a single range.
  ///
  /// @param members the heaviest first, which the others follow
  /// @param gateway the node that sends nearly all requests
  /// @param staysInRegion see [GroupGateway#isLikely]
  /// @param pushedWeight see [GroupGateway#pushedWeight]
  /// @param isFirm whether its load was watched for long enough to act on
  record Bundle(
      List<Member> members,
      @Nullable NodeId gateway,
      boolean staysInRegion,
      double pushedWeight,
      boolean isFirm,
      boolean hasMovedLately) {
    double weight() {
      return members.stream().mapToDouble(Member::lease).sum();
    }
  }

  static GroupView resting(Set<Long> ranges, Map<Long, List<Key>> cuts) {
    return new GroupView(ranges, cuts, List.of(), Map.of(), Map.of(), Map.of(), false, 0);
  }

  /// By how much the gains must be larger than while the placement settles.
  double strictness() {
    return isSettling ? 1 : 2;
  }
}
