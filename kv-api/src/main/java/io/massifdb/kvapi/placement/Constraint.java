package io.massifdb.kvapi.placement;

import io.massifdb.kvapi.Locality;
import java.util.Locale;

/// Requires (`+region=eu`) or forbids (`-zone=a`) a region or zone for a node.
public record Constraint(boolean required, Tier tier, String name) {
  public enum Tier {
    REGION,
    ZONE;

    public String of(Locality locality) {
      return this == REGION ? locality.region() : locality.zone();
    }
  }

  public boolean allows(Locality locality) {
    return tier.of(locality).equals(name) == required;
  }

  @Override
  public String toString() {
    return (required ? "+" : "-") + tier.name().toLowerCase(Locale.ROOT) + "=" + name;
  }
}
