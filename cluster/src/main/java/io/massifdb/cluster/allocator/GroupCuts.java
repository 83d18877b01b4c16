package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.rangestore.load.RangeLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// Decides where ranges are split between tenant groups. That does not wait for an overload, since
/// a node can only take what has a range of its own. Confined to the allocator's thread.
final class GroupCuts {
  /// A part with less than a node's share divided by this would not make the loads more even. So
  /// many small groups do not become as many ranges.
  private static final int PARTS_PER_NODE = 8;

  /// A range is split only if both sides get twice what each of the parts then needs. So noise does
  /// not split the parts again.
  private static final int PART_OF_TRIGGER = 2;

  private static final double FAR = 2;

  /// A burst has faded after this time.
  private static final Duration LASTING = Duration.ofSeconds(5);

  private Map<Long, Verdict<Boolean>> verdicts = Map.of();

  /// Returns the split keys by range id.
  ///
  /// @param least the load that each side needs in any cluster
  Map<Long, List<Key>> round(
      ClusterView view, LongFunction<RangeMemory> memories, double least, long nowNanos) {
    double all =
        view.ranges().stream().mapToDouble(it -> memories.apply(it.id()).load().ofGroups()).sum();
    double trigger = Math.max(least, all / Math.max(1, view.live().size()) / PARTS_PER_NODE);
    Map<Long, Verdict<Boolean>> next = new HashMap<>();
    Map<Long, List<Key>> cuts = new TreeMap<>();
    for (Range range : view.ranges()) {
      RangeMemory memory = memories.apply(range.id());
      RangeLoad load = memory.load();
      if (load.groups().isEmpty()) {
        continue;
      }
      Verdict<Boolean> verdict = verdicts.getOrDefault(range.id(), new Verdict<>(false));
      boolean isShared = range.start().compareTo(GroupKeys.ALL.start()) < 0;
      double side = isShared ? load.ofGroups() : largestSmallerSide(load.groups());
      double enough = isShared ? least : trigger;
      boolean isClear = side < enough / FAR || side > enough * FAR;
      if (!verdict.weigh(side >= enough, isClear, LASTING, nowNanos)) {
        next.put(range.id(), verdict);
        continue;
      }
      List<Key> keys = new ArrayList<>(isShared ? List.of(GroupKeys.ALL.start()) : List.of());
      keys.addAll(edges(load.groups(), trigger / PART_OF_TRIGGER));
      // A load that was carried over a lease's move may be older than a split.
      keys.removeIf(key -> key.compareTo(range.start()) <= 0 || key.compareTo(memory.end()) >= 0);
      if (!keys.isEmpty()) {
        cuts.put(range.id(), keys);
      }
    }
    verdicts = next;
    return cuts;
  }

  /// The load that the lighter side gets at the most even edge.
  private static double largestSmallerSide(SortedMap<Long, Float> groups) {
    double all = groups.values().stream().mapToDouble(Float::doubleValue).sum();
    double left = 0;
    double best = 0;
    for (float load : groups.values()) {
      best = Math.max(best, Math.min(left, all - left));
      left += load;
    }
    return best;
  }

  /// Cuts the groups into as many parts as can have the given load each.
  private static List<Key> edges(SortedMap<Long, Float> groups, double each) {
    double rest = groups.values().stream().mapToDouble(Float::doubleValue).sum();
    double part = 0;
    List<Key> edges = new ArrayList<>();
    for (Map.Entry<Long, Float> group : groups.entrySet()) {
      if (part >= each && rest >= each) {
        edges.add(GroupKeys.span(group.getKey()).start());
        part = 0;
      }
      part += group.getValue();
      rest -= group.getValue();
    }
    return edges;
  }

  /// Whether the next round may decide otherwise although the load stays the same.
  boolean isWatching() {
    return !verdicts.isEmpty();
  }
}
