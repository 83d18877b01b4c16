package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.cluster.allocator.GroupView.Bundle;
import io.massifdb.cluster.allocator.GroupView.Member;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.load.LoadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Makes the [GroupView] of a round from the reports of many (ADR 0138). Confined to the
/// allocator's thread.
final class GroupSurvey {
  private static final long REST_NANOS = Duration.ofMinutes(1).toNanos();

  /// The first report, and one after a pause, speak for no more than this time.
  private static final double REPORT_SECONDS_MAX = 5;

  private static final double REPORT_SECONDS_MIN = 0.01;

  /// A group that has outgrown a node gathers again below this part of the limit. Its load may
  /// multiply when it does.
  private static final double GATHERING_AGAIN_PART = 0.2;

  private final AllocatorInputs inputs;
  private final GroupCuts cuts = new GroupCuts();
  private final Map<NodeId, Weight> otherLeases = new TreeMap<>();
  private final Map<NodeId, Weight> otherFollowers = new TreeMap<>();
  private Weight oracle = new Weight(1);
  private Map<Long, GroupRange> inUse = Map.of();

  /// The groups that are too large for one node, by the id of their first range.
  private Set<Long> outgrown = Set.of();

  private List<?> layout = List.of();
  private long changedNanos;
  private boolean isSettling = true;
  private @Nullable Long lastNanos;

  GroupSurvey(AllocatorInputs inputs) {
    this.inputs = inputs;
  }

  /// @param timestamps those that other nodes draw from the oracle in a second
  GroupView round(
      ClusterView view,
      LongFunction<RangeMemory> memories,
      Map<NodeId, NodeReport> reports,
      double timestamps,
      long nowNanos) {
    double seconds =
        lastNanos == null
            ? 1
            : Math.clamp((nowNanos - lastNanos) / 1e9, REPORT_SECONDS_MIN, REPORT_SECONDS_MAX);
    lastNanos = nowNanos;
    double least = LoadSettings.groupSplitLoad(inputs.settings());
    Map<Long, List<Key>> splits = cuts.round(view, memories, least, nowNanos);
    findRangesInUse(view, memories, nowNanos);
    if (inUse.isEmpty()) {
      otherLeases.clear();
      otherFollowers.clear();
      oracle = new Weight(1);
      return GroupView.resting(Set.of(), splits);
    }
    oracle.measure(WorkModel.ofOracle(timestamps, inputs.settings()), seconds);
    Map<NodeId, Double> corrections =
        WorkModel.corrections(view, memories, atOracle(view, oracle.rate().latest()), reports);
    inUse.forEach((id, range) -> {
      RangeMemory memory = memories.apply(id);
      double correction = corrections.getOrDefault(range.leaseholder(), 1.0);
      range.round(memory, isUsed(memory), correction, seconds, nowNanos);
    });
    measureOthers(view, memories, seconds);
    if (sum(it -> it.lease().rate().latest()) < least) {
      return GroupView.resting(inUse.keySet(), splits);
    }
    weigh(noteLayout(view, nowNanos), nowNanos);
    return new GroupView(
        inUse.keySet(),
        splits,
        bundles(view, nowNanos),
        values(otherLeases),
        values(otherFollowers),
        atOracle(view, oracle.value()),
        isSettling,
        inUse.keySet().stream().mapToDouble(it -> memories.apply(it).load().shortRequests()).sum());
  }

  /// Tells of the moves that the round has decided.
  void decided(List<Move> moves, ClusterView view) {
    for (Move move : moves) {
      GroupRange range = inUse.get(move.range());
      NodeId leader = move.leader();
      if (range != null && leader != null) {
        range.moves(leader, view);
      }
    }
  }

  /// Whether the next round may decide otherwise although the load stays the same.
  boolean isWatching() {
    return !inUse.isEmpty() || cuts.isWatching();
  }

  private void findRangesInUse(
      ClusterView view, LongFunction<RangeMemory> memories, long nowNanos) {
    Map<Long, GroupRange> next = new TreeMap<>();
    for (Range range : view.ranges()) {
      if (!GroupKeys.ALL.contains(range.start())) {
        continue;
      }
      RangeMemory memory = memories.apply(range.id());
      GroupRange known = inUse.get(range.id());
      NodeId holder = range.leaseholder();
      if (known != null && known.endsAt(memory.end()) && known.wasUsedLately(nowNanos)) {
        next.put(range.id(), known);
      } else if (holder != null && isUsed(memory)) {
        next.put(range.id(), new GroupRange(memory.end(), holder, nowNanos));
      }
    }
    inUse = next;
  }

  private boolean isUsed(RangeMemory memory) {
    return memory.work() >= LoadSettings.groupInUseLoad(inputs.settings());
  }

  /// The system's own ranges are left out. Their work is small and does not grow with the load.
  private void measureOthers(ClusterView view, LongFunction<RangeMemory> memories, double seconds) {
    Map<NodeId, Double> leases = new HashMap<>();
    Map<NodeId, Double> followers = new HashMap<>();
    for (Range range : view.ranges()) {
      if (range.start().compareTo(Keys.TABLES_START) < 0 || inUse.containsKey(range.id())) {
        continue;
      }
      RangeMemory memory = memories.apply(range.id());
      for (NodeId voter : range.voters()) {
        if (voter.equals(range.leaseholder())) {
          leases.merge(voter, WorkModel.ofLease(memory), Double::sum);
        } else {
          followers.merge(voter, WorkModel.ofFollower(memory), Double::sum);
        }
      }
    }
    for (NodeId node : view.nodes().keySet()) {
      otherLeases
          .computeIfAbsent(node, _ -> new Weight(GroupRange.LEASE_LUMP))
          .measure(leases.getOrDefault(node, 0.0), seconds);
      otherFollowers
          .computeIfAbsent(node, _ -> new Weight(GroupRange.FOLLOWER_LUMP))
          .measure(followers.getOrDefault(node, 0.0), seconds);
    }
  }

  /// Returns whether the placement comes to rest in this round.
  private boolean noteLayout(ClusterView view, long nowNanos) {
    List<Object> now = new ArrayList<>(view.live().stream().filter(view::takesLeases).toList());
    for (Range range : view.ranges()) {
      GroupRange known = inUse.get(range.id());
      if (known != null && known.lease().isFirm()) {
        now.add(List.of(range.id(), known.leaseholder(), range.voters()));
      }
    }
    if (!now.equals(layout)) {
      layout = now;
      changedNanos = nowNanos;
    }
    boolean wasSettling = isSettling;
    isSettling = nowNanos - changedNanos < REST_NANOS;
    return wasSettling && !isSettling;
  }

  /// The typical group is the one that the average request meets, so idle ones do not count.
  private void weigh(boolean beginsRest, long nowNanos) {
    double all = sum(it -> it.lease().rate().average());
    double squares = sum(it -> it.lease().rate().average() * it.lease().rate().average());
    double followerPart = sum(it -> it.follower().rate().average()) / all;
    Weight.Scale scale =
        new Weight.Scale(
            squares / all, inputs.settings().get(Thresholds.LOAD_PATIENCE), beginsRest, nowNanos);
    for (GroupRange range : inUse.values()) {
      range.lease().weigh(1, scale);
      range.follower().weigh(range.lease().value() * followerPart, scale);
    }
    otherLeases.values().forEach(it -> it.weigh(0, scale));
    otherFollowers.values().forEach(it -> it.weigh(0, scale));
    oracle.weigh(0, scale);
  }

  private double sum(ToDoubleFunction<GroupRange> load) {
    return inUse.values().stream().mapToDouble(load).sum();
  }

  private List<Bundle> bundles(ClusterView view, long nowNanos) {
    double nodeShare = sum(it -> it.lease().value()) / Math.max(1, view.live().size());
    Set<Long> tooLarge = new HashSet<>();
    List<Bundle> bundles = new ArrayList<>();
    for (List<Range> group : groups(view)) {
      if (group.size() > 1 && isTooLarge(group, nodeShare * (1 + tolerance(view)))) {
        tooLarge.add(group.getFirst().id());
        group.forEach(range -> bundles.add(bundle(List.of(range), nowNanos)));
      } else if (!group.isEmpty()) {
        bundles.add(bundle(group, nowNanos));
      }
    }
    outgrown = tooLarge;
    return bundles;
  }

  private static double tolerance(ClusterView view) {
    return view.thresholds().loadTolerance();
  }

  /// Joins neighbours whose boundary lies inside a group, unless a zone configuration parts them.
  private List<List<Range>> groups(ClusterView view) {
    List<List<Range>> groups = new ArrayList<>();
    Range before = null;
    for (Range range : view.ranges()) {
      if (before == null
          || !GroupKeys.ALL.contains(range.start())
          || GroupKeys.isEdge(range.start())
          || !range.placement().equals(before.placement())) {
        groups.add(new ArrayList<>());
      }
      if (inUse.containsKey(range.id())) {
        groups.getLast().add(range);
      }
      before = range;
    }
    return groups;
  }

  /// The limits are those of a database's home.
  private boolean isTooLarge(List<Range> group, double weightMax) {
    double loadMax =
        Thresholds.homeLoad(inputs.settings(), inputs.hosts().getAsInt(), inputs.processors());
    double load = group.stream().mapToDouble(it -> known(it).lease().rate().average()).sum();
    double weight = group.stream().mapToDouble(it -> known(it).lease().value()).sum();
    long bytes = group.stream().mapToLong(Range::bytes).sum();
    return outgrown.contains(group.getFirst().id())
        ? load > GATHERING_AGAIN_PART * loadMax || bytes > HomeChoice.BYTES_MAX / 2
        : (load > loadMax && weight > weightMax) || bytes > HomeChoice.BYTES_MAX;
  }

  private Bundle bundle(List<Range> ranges, long nowNanos) {
    List<Member> members =
        ranges.stream()
            .map(it ->
                new Member(
                    it,
                    known(it).leaseholder(),
                    known(it).lease().value(),
                    known(it).follower().value()))
            .sorted(Comparator.comparingDouble(Member::lease).reversed())
            .toList();
    Member heaviest = members.getFirst();
    GroupRange first = known(heaviest.range());
    return new Bundle(
        members,
        first.gateway().node(),
        first.gateway().isLikely(),
        first.gateway().pushedWeight(),
        first.lease().isFirm(),
        first.hasMovedLately(nowNanos));
  }

  private GroupRange known(Range range) {
    return Objects.requireNonNull(inUse.get(range.id()));
  }

  private static Map<NodeId, Double> values(Map<NodeId, Weight> weights) {
    Map<NodeId, Double> values = new TreeMap<>();
    weights.forEach((node, weight) -> values.put(node, weight.value()));
    return values;
  }

  private static Map<NodeId, Double> atOracle(ClusterView view, double work) {
    return view.ranges().stream()
        .filter(range -> range.id() == RangeId.SYSTEM.value())
        .findFirst()
        .map(Range::leaseholder)
        .map(node -> Map.of(node, work))
        .orElse(Map.of());
  }
}
