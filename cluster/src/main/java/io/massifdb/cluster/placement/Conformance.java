package io.massifdb.cluster.placement;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.placement.Violation.Kind;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.PlacementText;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks ranges against their placements, using the localities of all members, live or not.
public final class Conformance {
  private final SpanPlacements placements;
  private final Map<NodeId, Locality> localities = new TreeMap<>();
  private final Map<Locality, Integer> activeNodes = new LinkedHashMap<>();

  public Conformance(
      SpanPlacements placements,
      List<NodeDescriptor> members,
      Map<NodeId, NodeStanding> standings) {
    this.placements = placements;
    for (NodeDescriptor member : members) {
      localities.put(member.id(), member.locality());
      if (standings.getOrDefault(member.id(), NodeStanding.ACTIVE) == NodeStanding.ACTIVE) {
        activeNodes.merge(member.locality(), 1, Integer::sum);
      }
    }
  }

  public List<Violation> violations(RangeReport range) {
    List<NodeId> voters =
        range.replicas().stream().filter(node -> !range.learners().contains(node)).toList();
    return violations(new KeySpan(range.start(), range.end()), voters, range.leaseholder());
  }

  public List<Violation> violations(
      KeySpan span, List<NodeId> voters, @Nullable NodeId leaseholder) {
    if (!placements.boundariesIn(span).isEmpty()) {
      return List.of(new Violation(Kind.NOT_SPLIT, "holds keys of several zone configurations"));
    }
    Placement placement = placements.at(span.start());
    List<Locality> places = voters.stream().map(this::locality).toList();
    List<Violation> found = new ArrayList<>();
    if (voters.size() != placement.replicas() && !isTooSmallFor(placement, voters)) {
      found.add(
          new Violation(
              voters.size() < placement.replicas() ? Kind.TOO_FEW_REPLICAS : Kind.TOO_MANY_REPLICAS,
              "has " + voters.size() + " of " + placement.replicas() + " replicas"));
    }
    int lacking = Math.max(0, placement.replicas() - voters.size());
    if (placement.unmet(places) > lacking || !places.stream().allMatch(placement::admits)) {
      found.add(
          new Violation(
              Kind.CONSTRAINTS,
              "needs "
                  + PlacementText.constraints(placement.constraints())
                  + ", has "
                  + text(voters)));
    } else if (couldSpreadFurther(placement, places)) {
      found.add(new Violation(Kind.DIVERSITY, "could spread further than " + text(voters)));
    }
    if (leaseholder != null
        && !placement.leasePreferences().isEmpty()
        && placement.leaseRank(locality(leaseholder)) == placement.leasePreferences().size()) {
      found.add(
          new Violation(
              Kind.LEASE_PREFERENCE,
              "prefers "
                  + PlacementText.leasePreferences(placement.leasePreferences())
                  + ", has "
                  + text(List.of(leaseholder))));
    }
    return Collections.unmodifiableList(found);
  }

  /// A cluster of one or two nodes does not try to have the usual three.
  private boolean isTooSmallFor(Placement placement, List<NodeId> voters) {
    int usual = Placement.DEFAULT.replicas();
    return placement.replicas() == usual
        && voters.size() < usual
        && activeNodes.values().stream().mapToInt(Integer::intValue).sum() < usual;
  }

  private boolean couldSpreadFurther(Placement placement, List<Locality> places) {
    Spread now = Spread.of(placement, places);
    for (Map.Entry<Locality, Integer> nodes : activeNodes.entrySet()) {
      Locality place = nodes.getKey();
      if (placement.admits(place) && Collections.frequency(places, place) < nodes.getValue()) {
        for (int i = 0; i < places.size(); i++) {
          List<Locality> other = new ArrayList<>(places);
          other.set(i, place);
          if (Spread.of(placement, other).compareTo(now) < 0) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private Locality locality(NodeId node) {
    return localities.getOrDefault(node, Locality.NONE);
  }

  private String text(List<NodeId> nodes) {
    return nodes.stream()
        .sorted()
        .map(node -> node + " (" + locality(node) + ")")
        .collect(Collectors.joining(", "));
  }
}
