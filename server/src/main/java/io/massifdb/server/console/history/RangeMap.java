package io.massifdb.server.console.history;

import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeStates;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Where the ranges were at one time.
///
/// @param nodes the state of each member
/// @param ranges in the order of their keys
public record RangeMap(
    long time, SortedMap<NodeId, String> nodes, RangeHealth health, List<MappedRange> ranges) {
  public static final String STALLED = "stalled";

  /// A range that no answering node has is taken over from `before`.
  static RangeMap of(
      long time, StatusReport report, SpanPlacements placements, @Nullable RangeMap before) {
    SortedMap<NodeId, String> nodes = new TreeMap<>();
    for (NodeDescriptor member : report.members()) {
      String state = NodeStates.of(member.id(), report);
      boolean stalled = state.equals(NodeStates.LIVE) && report.stalled().contains(member.id());
      nodes.put(member.id(), stalled ? STALLED : state);
    }
    Map<Long, MappedRange> known = before == null ? Map.of() : before.byId();
    NavigableMap<Key, MappedRange> ranges = new TreeMap<>();
    // A replica that lags may still report a range that was merged away, so leaseholders go first.
    report.ranges().stream()
        .sorted(Comparator.comparing((RangeReport range) -> range.leaseholder() == null))
        .forEach(range -> place(MappedRange.of(range, known.get(range.id())), ranges));
    if (before != null) {
      before.ranges.forEach(range -> place(range.lost(), ranges));
    }
    return new RangeMap(
        time, nodes, RangeHealth.of(report, placements), List.copyOf(ranges.values()));
  }

  /// Adds the range unless its first key is taken.
  private static void place(MappedRange range, NavigableMap<Key, MappedRange> ranges) {
    Key start = range.span().start();
    Map.Entry<Key, MappedRange> left = ranges.floorEntry(start);
    if (left == null
        || !left.getValue().span().contains(start)
        || (range.leaseholder() != null && !left.getKey().equals(start))) {
      ranges.put(start, range);
    }
  }

  static List<MappedRange> inKeyOrder(Collection<MappedRange> ranges) {
    return ranges.stream().sorted(Comparator.comparing(range -> range.span().start())).toList();
  }

  Map<Long, MappedRange> byId() {
    Map<Long, MappedRange> byId = HashMap.newHashMap(ranges.size());
    ranges.forEach(range -> byId.put(range.id(), range));
    return byId;
  }

  public RangeHealth.State state(MappedRange range) {
    return health.state(range.span().start(), range.replicas(), range.learners());
  }

  public int count(RangeHealth.State state) {
    return (int) ranges.stream().filter(range -> state(range) == state).count();
  }

  /// Whether some keys lie in ranges that this node has never heard of.
  public boolean hasGaps() {
    Key covered = Key.MIN;
    for (MappedRange range : ranges) {
      if (range.span().start().compareTo(covered) > 0) {
        return true;
      }
      covered = range.span().end();
    }
    return !covered.equals(Key.MAX);
  }
}
