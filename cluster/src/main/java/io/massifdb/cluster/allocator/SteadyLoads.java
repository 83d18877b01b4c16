package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The loads of the ranges by which the allocator decides. While leases move, they are the latest
/// measurements. After a minute without a move they are frozen at their averages, until a lease
/// moves or the load of a node changes by more than noise. The same loads lead to the same
/// decision, so noise cannot end a rest. Confined to the allocator's thread.
final class SteadyLoads {
  private static final long REST_NANOS = Duration.ofMinutes(1).toNanos();

  /// The average of scans may still be rising when it is frozen, and end up just short of a change.
  /// Noise would then end the rest at any time. So changes count from the loads after this time.
  private static final long LEVEL_NANOS = Duration.ofMinutes(3).toNanos();

  private static final double MEMORY_SECONDS = 20;

  /// A smaller part of a node's load is no change.
  private static final double CHANGE_MIN = 0.05;

  /// The average of a rate r varies by about the root of r if transactions have twenty requests.
  private static final double NOISE_MULTIPLE = 3;

  private Map<Long, Optional<NodeId>> leaseholders = Map.of();
  private Map<Long, Double> averages = Map.of();
  private Map<Long, Double> loads = Map.of();
  private @Nullable Map<Long, Double> level;
  private boolean isFrozen;
  private long lastNanos;
  private long restSinceNanos;

  void round(Map<Long, RangeMemory> ranges, long nowNanos) {
    double fresh = 1 - StrictMath.exp(-Math.max(0, nowNanos - lastNanos) / 1e9 / MEMORY_SECONDS);
    lastNanos = nowNanos;
    Map<Long, Optional<NodeId>> holders = new TreeMap<>();
    Map<Long, Double> latest = new HashMap<>();
    Map<Long, Double> next = new HashMap<>();
    ranges.forEach((id, range) -> {
      double load = range.work();
      holders.put(id, Optional.ofNullable(range.leaseholder()));
      latest.put(id, load);
      next.put(id, averages.getOrDefault(id, load) * (1 - fresh) + load * fresh);
    });
    averages = next;
    if (!holders.equals(leaseholders) || (isFrozen && hasChanged())) {
      leaseholders = holders;
      restSinceNanos = nowNanos;
      isFrozen = false;
      level = null;
    }
    if (level == null && nowNanos - restSinceNanos >= LEVEL_NANOS) {
      level = averages;
    }
    if (!isFrozen) {
      isFrozen = nowNanos - restSinceNanos >= REST_NANOS;
      loads = isFrozen ? averages : latest;
    }
  }

  private boolean hasChanged() {
    Map<NodeId, Double> frozen = byNode(level == null ? loads : level);
    return byNode(averages).entrySet().stream()
        .anyMatch(node -> differ(node.getValue(), frozen.getOrDefault(node.getKey(), 0.0)));
  }

  private static boolean differ(double one, double other) {
    double larger = Math.max(one, other);
    return Math.abs(one - other) > CHANGE_MIN * larger + NOISE_MULTIPLE * Math.sqrt(larger);
  }

  private Map<NodeId, Double> byNode(Map<Long, Double> byRange) {
    Map<NodeId, Double> sums = new TreeMap<>();
    leaseholders.forEach((id, holder) ->
        holder.ifPresent(node -> sums.merge(node, byRange.getOrDefault(id, 0.0), Double::sum)));
    return sums;
  }

  double of(long range) {
    return loads.getOrDefault(range, 0.0);
  }
}
