package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import java.util.List;

/// Decides whether the descriptors of two ranges allow a merge. The queue asks before it prepares
/// one, and the leaseholder again while it merges.
public final class MergeFit {
  private MergeFit() {}

  /// Only adjacent ranges of tables merge, and only when the same nodes are voters of both.
  public static boolean fits(RangeDescriptor left, RangeDescriptor right) {
    return left.span().start().compareTo(Keys.TABLES_START) >= 0
        && left.span().end().equals(right.span().start())
        && nodes(left).equals(nodes(right))
        && left.replicas().stream().noneMatch(ReplicaDescriptor::learner)
        && right.replicas().stream().noneMatch(ReplicaDescriptor::learner);
  }

  static List<NodeId> nodes(RangeDescriptor range) {
    return range.replicas().stream().map(ReplicaDescriptor::node).sorted().toList();
  }
}
