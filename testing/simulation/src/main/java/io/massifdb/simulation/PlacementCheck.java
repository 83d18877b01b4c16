package io.massifdb.simulation;

import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.Requirement;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.Node;
import io.massifdb.simulation.workload.InvariantViolation;
import io.massifdb.testkit.Timeline;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Whether the ranges of a healed cluster lie as their zone configurations say, and stay there. It
/// judges by rules of its own, not by those of the allocator.
final class PlacementCheck {
  /// Longer than the pauses of the allocator and of the merges.
  private static final Duration REST = Duration.ofSeconds(20);

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration LOOK = Duration.ofMillis(500);

  private final SimulatedCluster cluster;

  PlacementCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /// @param judge throws if something else has broken
  void awaitRest(Timeline timeline, Runnable judge) {
    cluster.machines().forEach(machine -> cluster.setStanding(machine.id(), NodeStanding.ACTIVE));
    long end = timeline.nowNanos() + LIMIT.toNanos();
    String layout = "";
    long since = timeline.nowNanos();
    while (timeline.nowNanos() - since < REST.toNanos()) {
      timeline.runFor(LOOK);
      judge.run();
      String violation = violation();
      String now = layout();
      if (violation != null || !now.equals(layout)) {
        if (timeline.nowNanos() > end) {
          throw new InvariantViolation(
              violation != null
                  ? "placement does not conform: " + violation
                  : "placement does not come to rest: " + layout + ", then " + now);
        }
        layout = now;
        since = timeline.nowNanos();
      }
    }
  }

  /// In the order of their keys.
  List<ReplicaStatus> leases() {
    return cluster.machines().stream()
        .flatMap(machine -> machine.replicas().stream())
        .filter(ReplicaStatus::isLeaseholder)
        .sorted(Comparator.comparing(lease -> lease.descriptor().span().start()))
        .toList();
  }

  /// With the epochs, which also tell of what was done and undone between two looks.
  String layout() {
    return leases().stream()
        .map(lease ->
            lease.descriptor().id() + " " + lease.descriptor().epoch() + " " + lease.leader())
        .collect(Collectors.joining("; "));
  }

  /// Null if there is none.
  @Nullable String violation() {
    SimulatedSqlPort port = cluster.oracle().sql();
    Node node = port == null ? null : port.node();
    SpanPlacements placements = node == null ? null : node.placements().current();
    if (placements == null) {
      return "the catalog is not known";
    }
    Key covered = Key.MIN;
    for (ReplicaStatus lease : leases()) {
      RangeDescriptor range = lease.descriptor();
      if (!range.span().start().equals(covered)
          || !placements.boundariesIn(range.span()).isEmpty()) {
        return range.id() + " has the wrong boundaries, or the range before it no lease";
      }
      Placement placement = placements.at(covered);
      List<Locality> places =
          range.replicas().stream().map(replica -> locality(replica.node())).toList();
      Locality leader = locality(Objects.requireNonNull(lease.leader()));
      if (!conforms(placement, places, leader)) {
        return range.id()
            + " is on "
            + places
            + " under "
            + leader
            + ", but should be "
            + placement;
      }
      covered = range.span().end();
    }
    return covered.equals(Key.MAX) ? null : "the last range has no lease";
  }

  private boolean conforms(Placement placement, List<Locality> places, Locality leader) {
    boolean constrained =
        placement.constraints().stream()
            .allMatch(it ->
                places.stream().filter(it::allows).count()
                    >= (it.replicas() == Requirement.ALL ? places.size() : it.replicas()));
    long zones =
        cluster.machines().stream()
            .map(SimulatedMachine::locality)
            .distinct()
            .filter(zone ->
                placement.constraints().stream()
                    .allMatch(it -> it.replicas() != Requirement.ALL || it.allows(zone)))
            .count();
    return places.size() == placement.replicas()
        && constrained
        && Set.copyOf(places).size() == Math.min(zones, places.size())
        && (placement.leasePreferences().isEmpty()
            || placement.leasePreferences().getFirst().allows(leader));
  }

  private Locality locality(NodeId node) {
    return cluster.machines().get(node.value() - 1).locality();
  }
}
