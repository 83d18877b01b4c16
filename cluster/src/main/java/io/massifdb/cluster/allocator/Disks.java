package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Disk;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// Which part of each node's disk is in use, while a round is decided.
final class Disks {
  /// A smaller range is not worth a move for the sake of a disk, and fits everywhere.
  static final long LARGE_BYTES = 1 << 20;

  private final Thresholds thresholds;
  private final Map<NodeId, Disk.Space> spaces = new TreeMap<>();
  private final Map<NodeId, Long> gained = new HashMap<>();
  private final double least;

  Disks(ClusterView view) {
    thresholds = view.thresholds();
    view.sites()
        .forEach((node, site) -> {
          if (site.disk() != null) {
            spaces.put(node, site.disk());
          }
        });
    least = view.live().stream().filter(this::isKnown).mapToDouble(this::used).min().orElse(0);
  }

  boolean isKnown(NodeId node) {
    return spaces.containsKey(node);
  }

  /// 0 if unknown.
  double used(NodeId node) {
    return usedWith(node, 0);
  }

  private double usedWith(NodeId node, long bytes) {
    Disk.Space space = spaces.get(node);
    return space == null
        ? 0
        : 1
            - (double) (space.availableBytes() - gained.getOrDefault(node, 0L) - bytes)
                / space.capacityBytes();
  }

  /// Whether the node can take the replica without coming close to having to shed it again.
  boolean hasRoom(NodeId node, Range range) {
    double margin = thresholds.diskTolerance() / 2;
    return range.bytes() < LARGE_BYTES
        || !isKnown(node)
        || usedWith(node, range.bytes()) <= Math.max(thresholds.disk() - margin, least + margin);
  }

  boolean areUneven(NodeId giver, NodeId taker) {
    return isKnown(taker)
        && used(giver) >= thresholds.disk()
        && used(giver) - used(taker) > thresholds.diskTolerance();
  }

  /// Whether the move leaves the giver the fuller one.
  boolean relieves(NodeId giver, NodeId taker, Range range) {
    return usedWith(taker, range.bytes()) <= usedWith(giver, -range.bytes());
  }

  void add(NodeId node, long bytes) {
    gained.merge(node, bytes, Long::sum);
  }
}
