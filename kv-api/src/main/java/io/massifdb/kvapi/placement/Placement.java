package io.massifdb.kvapi.placement;

import io.massifdb.kvapi.Locality;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The effective zone configuration of a range, with inheritance resolved.
///
/// @param replicas the number of voters, if there are enough nodes
/// @param constraints either one requirement for all replicas, or several with replica counts; a
///   replica counts towards only one
/// @param leasePreferences the lease goes to a voter that meets the earliest possible preference
/// @param gcTtl how long old versions stay readable; null for the cluster's setting
public record Placement(
    int replicas,
    List<Requirement> constraints,
    List<Requirement> leasePreferences,
    @Nullable Duration gcTtl) {
  public static final Placement DEFAULT = new Placement(3, List.of(), List.of(), null);

  public Placement {
    constraints = List.copyOf(constraints);
    leasePreferences = List.copyOf(leasePreferences);
  }

  /// Returns the index of the first lease preference that the locality meets, or the list's size if
  /// none.
  public int leaseRank(Locality locality) {
    int rank = 0;
    while (rank < leasePreferences.size() && !leasePreferences.get(rank).allows(locality)) {
      rank++;
    }
    return rank;
  }

  /// Whether a replica may be placed there: it meets a constraint, or some replicas are
  /// unconstrained.
  public boolean admits(Locality locality) {
    int constrained = 0;
    for (Requirement each : constraints) {
      if (each.allows(locality)) {
        return true;
      }
      constrained += each.replicas() == Requirement.ALL ? replicas : each.replicas();
    }
    return constrained < replicas;
  }

  /// Returns how many constrained replicas cannot be placed on these nodes, with one replica per
  /// node.
  public int unmet(List<Locality> nodes) {
    if (constraints.isEmpty()) {
      return 0;
    }
    List<Requirement> places = new ArrayList<>();
    for (Requirement each : constraints) {
      int count = each.replicas() == Requirement.ALL ? replicas : each.replicas();
      places.addAll(Collections.nCopies(count, each));
    }
    @Nullable Requirement[] taken = new @Nullable Requirement[nodes.size()];
    int unmet = 0;
    for (Requirement place : places) {
      unmet += assign(place, nodes, taken, new boolean[nodes.size()]) ? 0 : 1;
    }
    return unmet;
  }

  /// Bipartite matching by augmenting paths: requirements may overlap, as a region and its zone.
  private static boolean assign(
      Requirement place, List<Locality> nodes, @Nullable Requirement[] taken, boolean[] tried) {
    for (int i = 0; i < nodes.size(); i++) {
      if (!tried[i] && place.allows(nodes.get(i))) {
        tried[i] = true;
        Requirement before = taken[i];
        if (before == null || assign(before, nodes, taken, tried)) {
          taken[i] = place;
          return true;
        }
      }
    }
    return false;
  }
}
