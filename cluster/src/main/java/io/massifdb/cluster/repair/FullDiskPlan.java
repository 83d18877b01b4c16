package io.massifdb.cluster.repair;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.txnlayer.routing.WriteGate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Decides what a node with a full disk does with each of its table ranges.
///
/// If a majority of the voters answers and has room, writes continue without this node: it gives up
/// the lease and drops entries, as if they were lost in transit. It still follows a range that has
/// become smaller than its own replica, which is how a DROP frees its disk. Without such a majority
/// the node is needed, so it follows, and gateways add no data to the range.
///
/// @param closed spans to which nothing may be added
/// @param paused ranges for which the node accepts neither entries nor snapshots
/// @param leases the lease transfers to make
record FullDiskPlan(List<KeySpan> closed, Set<RangeId> paused, List<Request.TransferLease> leases) {
  /// So small a range costs little to follow, and may be merged, which needs all its replicas.
  private static final long SMALL_BYTES = 1 << 20;

  /// @param full all nodes whose disks are full
  /// @param held this node's replicas
  static FullDiskPlan of(
      NodeId self, Set<NodeId> full, StatusReport status, List<ReplicaStatus> held) {
    Map<Long, ReplicaStatus> own = new HashMap<>();
    held.forEach(replica -> own.put(replica.descriptor().id().value(), replica));
    NavigableMap<Key, Long> sizes = new TreeMap<>();
    status.ranges().forEach(range -> sizes.merge(range.start(), range.sizeBytes(), Math::max));
    List<KeySpan> closed = new ArrayList<>();
    Set<RangeId> paused = new TreeSet<>();
    List<Request.TransferLease> leases = new ArrayList<>();
    for (RangeReport range : status.ranges()) {
      if (range.start().compareTo(Keys.TABLES_START) < 0 || !range.replicas().contains(self)) {
        continue;
      }
      List<NodeId> voters = RepairParts.voters(range);
      List<NodeId> roomy =
          voters.stream()
              .filter(node -> !full.contains(node) && !status.unreachable().contains(node))
              .toList();
      if (voters.contains(self) && 2 * roomy.size() <= voters.size()) {
        closed.add(new KeySpan(range.start(), range.end()));
      } else if (self.equals(range.leaseholder())) {
        NodeId target = roomy.get((int) (range.id() % roomy.size()));
        leases.add(new Request.TransferLease(range.start(), target));
      } else if (!isWorthFollowing(range, own.get(range.id()), sizes)) {
        paused.add(new RangeId(range.id()));
      }
    }
    return new FullDiskPlan(WriteGate.union(closed), paused, leases);
  }

  /// A lagging replica may still cover ranges that have since been split off.
  private static boolean isWorthFollowing(
      RangeReport range, @Nullable ReplicaStatus own, NavigableMap<Key, Long> sizes) {
    if (own == null) {
      return range.sizeBytes() <= SMALL_BYTES;
    }
    KeySpan span = own.descriptor().span();
    long bytes = sizes.subMap(span.start(), span.end()).values().stream().mapToLong(it -> it).sum();
    return bytes <= SMALL_BYTES || bytes < own.bytes() / 10 * 9;
  }
}
