package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Remembers since when nodes have been overloaded, so that a burst moves nothing. Confined to the
/// allocator's thread.
final class Overloads {
  private final Map<NodeId, Long> sinceNanos = new TreeMap<>();

  /// Returns the nodes that have been overloaded in every round for at least `patience`.
  Set<NodeId> round(List<NodeId> overloaded, Duration patience, long nowNanos) {
    sinceNanos.keySet().retainAll(overloaded);
    Set<NodeId> lasting = new TreeSet<>();
    for (NodeId node : overloaded) {
      if (nowNanos - sinceNanos.computeIfAbsent(node, _ -> nowNanos) >= patience.toNanos()) {
        lasting.add(node);
      }
    }
    return lasting;
  }

  /// Whether the next round may decide otherwise although nothing changes.
  boolean isWatching() {
    return !sinceNanos.isEmpty();
  }
}
