package io.massifdb.kvapi.placement;

import io.massifdb.kvapi.Locality;
import java.util.List;
import java.util.stream.Collectors;

/// Constraints that one node must all meet.
///
/// @param replicas the minimum number of replicas on such nodes; [#ALL] for all replicas, and in a
///   lease preference
public record Requirement(List<Constraint> constraints, int replicas) {
  public static final int ALL = 0;

  public Requirement {
    constraints = List.copyOf(constraints);
  }

  public boolean allows(Locality locality) {
    for (Constraint constraint : constraints) {
      if (!constraint.allows(locality)) {
        return false;
      }
    }
    return true;
  }

  public String text() {
    return constraints.stream().map(Constraint::toString).collect(Collectors.joining(","));
  }
}
