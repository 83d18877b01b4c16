package io.massifdb.catalog.descriptor;

import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.Requirement;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The values that CONFIGURE ZONE has set on one object. A null field is inherited. [Placement]
/// explains the fields.
public record ZoneConfiguration(
    @Nullable Integer replicas,
    @Nullable List<Requirement> constraints,
    @Nullable List<Requirement> leasePreferences,
    @Nullable Integer gcTtlSeconds) {
  public static final ZoneConfiguration INHERITED = new ZoneConfiguration(null, null, null, null);

  public boolean isInherited() {
    return equals(INHERITED);
  }

  /// Fills each unset field from the parent.
  public Placement under(Placement parent) {
    return isInherited()
        ? parent
        : new Placement(
            replicas == null ? parent.replicas() : replicas,
            constraints == null ? parent.constraints() : constraints,
            leasePreferences == null ? parent.leasePreferences() : leasePreferences,
            gcTtlSeconds == null ? parent.gcTtl() : Duration.ofSeconds(gcTtlSeconds));
  }
}
