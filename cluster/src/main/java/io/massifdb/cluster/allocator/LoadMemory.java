package io.massifdb.cluster.allocator;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.load.RangeLoad;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Remembers load between the allocator's rounds, so that a burst or a share near a threshold moves
/// nothing. Confined to the allocator's thread.
final class LoadMemory {
  private static final long WANTED_NANOS = Duration.ofSeconds(30).toNanos();

  private record MainGateway(NodeId gateway, long nanos) {}

  private final Map<Long, MainGateway> mainGateways = new HashMap<>();
  private final Map<NodeId, Long> overloadedSince = new TreeMap<>();

  /// Returns the range's main gateway. If it has none now, returns the leaseholder if that recently
  /// was the main gateway.
  @Nullable NodeId wantedBy(RangeReport range, long nowNanos) {
    NodeId gateway = range.wantedBy();
    if (gateway != null) {
      mainGateways.put(range.id(), new MainGateway(gateway, nowNanos));
      return gateway;
    }
    MainGateway main = mainGateways.get(range.id());
    return main != null
            && main.gateway.equals(range.leaseholder())
            && !isOutnumbered(main.gateway, range.load())
        ? main.gateway
        : null;
  }

  private static boolean isOutnumbered(NodeId gateway, @Nullable RangeLoad load) {
    return load != null
        && 2 * load.gateways().getOrDefault(gateway, 0f)
            < load.gateways().values().stream().mapToDouble(Float::doubleValue).sum();
  }

  /// Returns the nodes that have been overloaded in every round for at least `patience`.
  Set<NodeId> round(List<NodeId> overloaded, Duration patience, long nowNanos) {
    mainGateways.values().removeIf(main -> nowNanos - main.nanos > WANTED_NANOS);
    overloadedSince.keySet().retainAll(overloaded);
    Set<NodeId> lasting = new TreeSet<>();
    for (NodeId node : overloaded) {
      if (nowNanos - overloadedSince.computeIfAbsent(node, _ -> nowNanos) >= patience.toNanos()) {
        lasting.add(node);
      }
    }
    return lasting;
  }

  /// Whether the next round may decide otherwise although nothing changes.
  boolean isWatching() {
    return !overloadedSince.isEmpty();
  }

  /// Called after skipped rounds, when it is unknown whether an overload has lasted.
  void forgetOverloads() {
    overloadedSince.clear();
  }
}
