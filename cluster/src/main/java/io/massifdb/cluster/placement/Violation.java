package io.massifdb.cluster.placement;

import java.util.Locale;

/// One way in which a range differs from its placement.
public record Violation(Kind kind, String detail) {
  public enum Kind {
    NOT_SPLIT,
    TOO_FEW_REPLICAS,
    TOO_MANY_REPLICAS,
    CONSTRAINTS,
    DIVERSITY,
    LEASE_PREFERENCE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
