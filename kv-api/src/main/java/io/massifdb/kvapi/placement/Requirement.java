package io.massifdb.kvapi.placement;

import io.massifdb.kvapi.Locality;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Constraints that one node meets all together.
 *
 * @param replicas so many replicas must lie on such nodes at least; {@link #ALL} for all of them,
 *     and in a lease preference
 */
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

  /** The constraints, separated by commas. */
  public String text() {
    return constraints.stream().map(Constraint::toString).collect(Collectors.joining(","));
  }
}
