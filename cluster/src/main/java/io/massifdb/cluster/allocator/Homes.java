package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Gathers the leases of each busy unit on one node, its home, so that a transaction makes few
/// calls between nodes (ADR 0102). A unit is whatever [AllocatorInputs#unitOf] names, and each has
/// its own [HomeChoice]. Confined to the allocator's thread.
final class Homes {
  /// Clients are told of a home that can serve this part of its unit's short requests.
  private static final double NEARLY_ALL = 0.9;

  /// @param isSettled whether the home has lasted long enough to be worth moving a replica
  record Home(NodeId node, boolean isSettled) {}

  /// What one home can serve of its units with the replicas that it already has.
  ///
  /// @param isNew whether it became a home in this round
  record Gathering(Home home, double shortRequests, boolean isNew) {
    Gathering plus(Gathering other) {
      return new Gathering(
          home.isSettled ? home : other.home,
          shortRequests + other.shortRequests,
          isNew || other.isNew);
    }
  }

  /// @param together the ranges in use of all units that have a home or could get one
  /// @param ofUnits only homes that can serve most of their unit now, for its clients
  /// @param hasOutgrownUnit whether a unit that is still used has been too much for its home
  record Decision(
      Map<Long, Home> ofRanges,
      Set<Long> together,
      Map<String, NodeId> ofUnits,
      Map<NodeId, Gathering> gatherings,
      boolean hasOutgrownUnit) {}

  private final Map<String, HomeChoice> choices = new HashMap<>();

  Decision round(
      ClusterView view, Map<String, UnitLoad> units, HomeChoice.Limits limits, long nowNanos) {
    choices.keySet().retainAll(units.keySet());
    Map<Long, Home> ofRanges = new TreeMap<>();
    Set<Long> together = new HashSet<>();
    Map<String, NodeId> ofUnits = new TreeMap<>();
    Map<NodeId, Gathering> gatherings = new TreeMap<>();
    Loads loads = new Loads(view);
    units.forEach((unit, use) -> {
      HomeChoice choice = choices.computeIfAbsent(unit, _ -> new HomeChoice());
      choice.round(use, view, loads, limits, nowNanos);
      if (choice.staysTogether(limits, nowNanos)) {
        use.members().stream()
            .filter(UnitLoad.Member::isUsed)
            .forEach(member -> together.add(member.range().id()));
      }
      Home home = choice.home(nowNanos);
      if (home != null) {
        double gathered = gather(use, home, view, loads, ofRanges);
        if (gathered >= NEARLY_ALL * use.shortRequests()) {
          ofUnits.put(unit, home.node);
        }
        gatherings.merge(
            home.node,
            new Gathering(home, gathered, choice.wasChosenAt(nowNanos)),
            Gathering::plus);
      }
    });
    return new Decision(
        ofRanges,
        together,
        ofUnits,
        gatherings,
        choices.values().stream().anyMatch(HomeChoice::hasOutgrown));
  }

  /// Assigns the unit's ranges to the home, except those that follow another gateway. Returns the
  /// short requests that the home can serve with the replicas it already has.
  private static double gather(
      UnitLoad use, Home home, ClusterView view, Loads loads, Map<Long, Home> into) {
    double gathered = 0;
    for (UnitLoad.Member member : use.members()) {
      Range range = member.range();
      NodeId gateway = view.followedGateway(range);
      if ((gateway != null && !gateway.equals(home.node)) || !view.suits(home.node, range)) {
        continue;
      }
      gathered += range.voters().contains(home.node) ? member.shortRequests() : 0;
      if (member.isUsed()) {
        into.put(range.id(), home);
        NodeId holder = range.leaseholder();
        if (holder != null) {
          loads.move(holder, home.node, range.load());
        }
      }
    }
    return gathered;
  }
}
