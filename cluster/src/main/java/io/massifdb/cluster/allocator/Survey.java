package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.rangestore.load.RangeLoad;
import java.time.Duration;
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
  private final LoadMemory memory = new LoadMemory();

  Survey(AllocatorInputs surroundings) {
    this.surroundings = surroundings;
  }

  LoadMemory memory() {
    return memory;
  }

  /// @param isDead whether a node has been silent for too long
  ClusterView view(
      StatusReport report,
      SpanPlacements placements,
      Predicate<NodeId> isDead,
      @Nullable NodeId oracleTarget,
      long nowNanos) {
    Map<NodeId, Health> nodes = new TreeMap<>();
    Map<NodeId, ClusterView.Site> sites = new TreeMap<>();
    for (NodeDescriptor member : report.members()) {
      NodeReport said = report.nodes().getOrDefault(member.id(), NodeReport.WELL);
      nodes.put(member.id(), health(member.id(), said, report, isDead));
      sites.put(member.id(), new ClusterView.Site(member.locality(), said.disk()));
    }
    report
        .standings()
        .forEach((node, standing) -> {
          if (standing == NodeStanding.RETIRED) {
            nodes.put(node, Health.DEAD);
          }
        });
    ClusterView view =
        new ClusterView(
            nodes,
            sites,
            report.ranges().stream().map(range -> range(range, placements, nowNanos)).toList(),
            oracleTarget,
            Set.of(),
            Thresholds.of(surroundings.settings(), surroundings.hosts().getAsInt()),
            Map.of());
    Duration patience = surroundings.settings().get(Thresholds.LOAD_PATIENCE);
    return view.withOverloaded(memory.round(new Loads(view).overloaded(), patience, nowNanos));
  }

  /// By database name. A range counts for the database that gets most of its requests.
  Map<String, DatabaseLoad> uses(StatusReport report, ClusterView view) {
    Map<String, DatabaseLoad> uses = new TreeMap<>();
    for (int i = 0; i < view.ranges().size(); i++) {
      Range range = view.ranges().get(i);
      RangeLoad load = Objects.requireNonNullElse(report.ranges().get(i).load(), RangeLoad.NONE);
      Key key = load.medianKey();
      String database =
          key == null || load.gateways().isEmpty() ? null : surroundings.databaseOf().apply(key);
      if (database != null && range.leaseholder() != null) {
        uses.computeIfAbsent(database, _ -> new DatabaseLoad()).add(range, load.gateways());
      }
    }
    return uses;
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

  private Range range(RangeReport report, SpanPlacements placements, long nowNanos) {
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
        memory.wantedBy(report, nowNanos),
        report.sizeBytes(),
        placements.at(report.start()),
        placements.boundariesIn(span),
        load.requests(),
        splitKey != null && span.contains(splitKey) && !splitKey.equals(span.start())
            ? splitKey
            : null);
  }
}
