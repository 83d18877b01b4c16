package io.massifdb.distribution.scaling;

import io.massifdb.simulation.NodeCounters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The counters of all nodes at the two ends of a time.
record Window(List<NodeCounters> before, List<NodeCounters> after, Duration length) {
  int nodes() {
    return after.size();
  }

  double seconds() {
    return length.toNanos() / 1e9;
  }

  /// Returns what a node did in this time.
  NodeCounters of(int node) {
    NodeCounters from = before.get(node);
    NodeCounters to = after.get(node);
    return new NodeCounters(
        growth(from.requests(), to.requests()),
        growth(from.messages(), to.messages()),
        to.proposed() - from.proposed(),
        to.applied() - from.applied(),
        to.timestamps() - from.timestamps(),
        to.statements() - from.statements(),
        to.leases());
  }

  private static <K> SortedMap<K, Long> growth(Map<K, Long> from, Map<K, Long> to) {
    SortedMap<K, Long> growth = new TreeMap<>();
    to.forEach((key, count) -> growth.put(key, count - from.getOrDefault(key, 0L)));
    return growth;
  }

  /// Returns how many leases a node holds at the end that it did not hold at the start.
  long movedLeases() {
    return IntStream.range(0, nodes())
        .mapToLong(node ->
            after.get(node).leases().stream()
                .filter(range -> !before.get(node).leases().contains(range))
                .count())
        .sum();
  }
}
