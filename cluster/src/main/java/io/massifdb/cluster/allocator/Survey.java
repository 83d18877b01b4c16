package io.massifdb.cluster.allocator;

import static java.util.stream.Collectors.toSet;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.cluster.membership.NodeReport.Start;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.rangestore.load.RangeLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Makes the [ClusterView] of a round from what the nodes report and what earlier rounds have seen.
/// Confined to the allocator's thread.
final class Survey {
  private final AllocatorInputs surroundings;
  private final Map<Long, RangeMemory> memories = new TreeMap<>();
  private final SteadyLoads loads = new SteadyLoads();
  private final Overloads overloads = new Overloads();

  Survey(AllocatorInputs surroundings) {
    this.surroundings = surroundings;
  }

  /// @param isDead whether a node has been silent for too long
  ClusterView view(
      StatusReport report, SpanPlacements placements, Predicate<NodeId> isDead, long nowNanos) {
    Map<NodeId, Health> nodes = new TreeMap<>();
    for (NodeDescriptor member : report.members()) {
      nodes.put(member.id(), health(member.id(), said(member.id(), report), report, isDead));
    }
    report
        .standings()
        .forEach((node, standing) -> {
          if (standing == NodeStanding.RETIRED) {
            nodes.put(node, Health.DEAD);
          }
        });
    remember(report, nowNanos);
    ClusterView view =
        new ClusterView(
            nodes,
            sites(report, nodes),
            report.ranges().stream().map(range -> range(range, placements)).toList(),
            null,
            Set.of(),
            Thresholds.of(surroundings.settings(), surroundings.hosts().getAsInt()),
            Map.of(),
            Set.of(),
            scanned());
    Duration patience = surroundings.settings().get(Thresholds.LOAD_PATIENCE);
    return view.withOverloaded(overloads.round(new Loads(view).overloaded(), patience, nowNanos));
  }

  private void remember(StatusReport report, long nowNanos) {
    memories.keySet().retainAll(report.ranges().stream().map(RangeReport::id).collect(toSet()));
    addNewRanges(report, nowNanos);
    for (RangeReport range : report.ranges()) {
      memory(range.id()).round(range, this::unitOf, nowNanos);
    }
    Map<String, Double> scans = new HashMap<>();
    for (RangeMemory memory : memories.values()) {
      String unit = memory.unit();
      if (unit != null) {
        scans.merge(unit, memory.scans().recent(), Double::sum);
      }
    }
    for (RangeReport range : report.ranges()) {
      RangeMemory memory = memory(range.id());
      memory.weighGateway(range.wantedBy(), scans.getOrDefault(memory.unit(), 0.0), nowNanos);
    }
    loads.round(memories, nowNanos);
  }

  /// A new range that begins within the former span of the known one before it was split off that.
  private void addNewRanges(StatusReport report, long nowNanos) {
    Map<RangeMemory, List<ScanMemory>> splits = new LinkedHashMap<>();
    RangeMemory before = null;
    for (RangeReport range : report.ranges()) {
      RangeMemory known = memories.get(range.id());
      if (known != null) {
        before = known;
        continue;
      }
      RangeMemory added = new RangeMemory(nowNanos);
      memories.put(range.id(), added);
      if (before != null && range.start().compareTo(before.end()) < 0) {
        splits.computeIfAbsent(before, _ -> new ArrayList<>()).add(added.scans());
      }
    }
    splits.forEach((range, parts) -> range.scans().shareWith(parts));
  }

  private @Nullable String unitOf(Key key) {
    return isOfGroup(key) ? null : surroundings.unitOf().apply(key);
  }

  /// Whether the rules of tenant groups apply to the key, instead of homes, main gateways and
  /// splits by load.
  private boolean isOfGroup(Key key) {
    return GroupKeys.ALL.contains(key) && Thresholds.spreadsGroups(surroundings.settings());
  }

  RangeMemory memory(long range) {
    return Objects.requireNonNull(memories.get(range));
  }

  private static NodeReport said(NodeId node, StatusReport report) {
    return report.nodes().getOrDefault(node, NodeReport.WELL);
  }

  /// After a restart of the whole cluster, a node that is warming up is no worse than the others.
  private static Map<NodeId, ClusterView.Site> sites(
      StatusReport report, Map<NodeId, Health> nodes) {
    boolean isAnyWarm =
        nodes.entrySet().stream()
            .anyMatch(it ->
                it.getValue() == Health.LIVE && said(it.getKey(), report).start() == Start.DONE);
    Map<NodeId, ClusterView.Site> sites = new TreeMap<>();
    for (NodeDescriptor member : report.members()) {
      NodeReport said = said(member.id(), report);
      boolean isCold =
          said.start() == Start.CATCHING_UP || (said.start() == Start.WARMING_UP && isAnyWarm);
      sites.put(member.id(), new ClusterView.Site(member.locality(), said.disk(), isCold));
    }
    return sites;
  }

  /// The units that short transactions use, by name. A range counts for the unit that gets most of
  /// its requests.
  Map<String, UnitLoad> units(ClusterView view) {
    Map<String, UnitLoad> units = new TreeMap<>();
    for (Range range : view.ranges()) {
      RangeMemory memory = memory(range.id());
      String unit = memory.unit();
      if (unit != null && (memory.isUsed() || memory.load().shortRequests() > 0)) {
        units
            .computeIfAbsent(unit, _ -> new UnitLoad())
            .add(range, memory.load().gateways(), memory.isUsed());
      }
    }
    for (RangeMemory memory : memories.values()) {
      String unit = memory.unit();
      UnitLoad use = unit == null ? null : units.get(unit);
      if (use != null) {
        use.addScans(memory.scans());
      }
    }
    return units;
  }

  /// The ranges that large scans have read lately.
  private Set<Long> scanned() {
    return memories.keySet().stream()
        .filter(range -> memory(range).scans().isScanned())
        .collect(toSet());
  }

  /// The ranges that this allocator has seen for less than the given time.
  Set<Long> newerThan(Duration time, long nowNanos) {
    return memories.keySet().stream()
        .filter(range -> memory(range).isNewerThan(time, nowNanos))
        .collect(toSet());
  }

  /// Whether the next round may decide otherwise although the load stays the same. Rare looks at
  /// scans would keep meeting the same bursts, and miss others.
  boolean isWatching(ClusterView view) {
    return overloads.isWatching()
        || !view.scanned().isEmpty()
        || view.live().stream().anyMatch(view::isCold);
  }

  private static Health health(
      NodeId node, NodeReport said, StatusReport report, Predicate<NodeId> isDead) {
    boolean leaving = report.standings().get(node) == NodeStanding.DECOMMISSIONING;
    if (report.unreachable().contains(node)) {
      // Do not wait for a node that was being decommissioned anyway.
      return leaving || isDead.test(node) ? Health.DEAD : Health.SILENT;
    }
    if (leaving) {
      return Health.LEAVING;
    }
    if (report.stalled().contains(node)) {
      return Health.STALLED;
    }
    if (said.draining() || said.damaged()) {
      return Health.DRAINING;
    }
    return said.full() ? Health.FULL : Health.LIVE;
  }

  private Range range(RangeReport report, SpanPlacements placements) {
    Set<NodeId> voters = new TreeSet<>(report.replicas());
    report.learners().forEach(voters::remove);
    KeySpan span = new KeySpan(report.start(), report.end());
    RangeLoad load = Objects.requireNonNullElse(report.load(), RangeLoad.NONE);
    Key splitKey = load.splitKey();
    return new Range(
        report.id(),
        report.start(),
        voters,
        new TreeSet<>(report.learners()),
        report.leaseholder(),
        isOfGroup(report.start()) ? null : memory(report.id()).mainGateway(),
        report.sizeBytes(),
        placements.at(report.start()),
        placements.boundariesIn(span),
        loads.of(report.id()),
        splitKey != null
                && span.contains(splitKey)
                && !splitKey.equals(span.start())
                && !isOfGroup(splitKey)
            ? splitKey
            : null);
  }
}
