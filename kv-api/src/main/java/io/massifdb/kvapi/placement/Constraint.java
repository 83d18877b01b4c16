package io.massifdb.kvapi.placement;

import io.massifdb.kvapi.Locality;
import java.util.Locale;

/** {@code +region=eu} or {@code -zone=a}: a node must, or must not, stand there. */
public record Constraint(boolean required, Tier tier, String name) {
  /** A part of a {@link Locality}. */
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
