package io.massifdb.ddl.zone;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.zone.Zones;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.PlacementText;
import io.massifdb.kvapi.placement.Requirement;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Refuses a zone configuration that contradicts itself or that the nodes cannot satisfy, for the
/// object and for all that inherit from it. It checks only what changes, so retention can be set on
/// a table whose zone no longer has nodes.
final class ZoneChecks {
  private final @Nullable Supplier<List<Locality>> source;
  private @Nullable List<Locality> asked;

  /// @param source supplies the nodes' localities; null to skip the checks against them
  ZoneChecks(@Nullable Supplier<List<Locality>> source) {
    this.source = source;
  }

  void check(CatalogSnapshot before, CatalogSnapshot after, Descriptor changed) {
    List<Descriptor> old = affected(before, changed);
    List<Descriptor> now = affected(after, changed);
    for (int i = 0; i < now.size(); i++) {
      String problem = problem(Zones.of(before, old.get(i)), Zones.of(after, now.get(i)));
      if (problem != null) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "the zone configuration of "
                + Zones.target(after, now.get(i))
                + " cannot be satisfied: "
                + problem,
            null,
            "massif_internal.massif_nodes shows the region and the zone of each node.");
      }
    }
  }

  /// Returns the object, and those of its descendants that have their own configuration.
  private static List<Descriptor> affected(CatalogSnapshot catalog, Descriptor changed) {
    if (changed instanceof TableDescriptor) {
      return List.of(catalog.table(changed.id()).orElseThrow());
    }
    return Zones.objects(catalog).stream()
        .filter(
            it -> it.id() == changed.id() || (!Zones.own(it).isInherited() && isBelow(it, changed)))
        .toList();
  }

  private static boolean isBelow(Descriptor object, Descriptor changed) {
    return changed instanceof ClusterDescriptor
        || (object instanceof TableDescriptor table && table.databaseId() == changed.id());
  }

  private @Nullable String problem(Placement before, Placement after) {
    int counted = after.constraints().stream().mapToInt(Requirement::replicas).sum();
    boolean otherReplicas =
        before.replicas() != after.replicas() || !before.constraints().equals(after.constraints());
    if (otherReplicas && counted > after.replicas()) {
      return "the constraints ask for "
          + counted
          + " replicas, but num_replicas is "
          + after.replicas();
    }
    if (source == null
        || (!otherReplicas && before.leasePreferences().equals(after.leasePreferences()))) {
      return null;
    }
    if (asked == null) {
      asked = source.get();
    }
    String problem = otherReplicas ? ofReplicas(after, asked) : null;
    return problem != null ? problem : ofLeases(after, asked);
  }

  private static @Nullable String ofReplicas(Placement placement, List<Locality> nodes) {
    for (Requirement each : placement.constraints()) {
      if (nodes.stream().noneMatch(each::allows)) {
        return "no node matches " + each.text();
      }
    }
    // A cluster of one or two nodes may have fewer than the default three replicas.
    int needed =
        placement.replicas() > Placement.DEFAULT.replicas()
            ? placement.replicas()
            : Math.min(placement.replicas(), nodes.size());
    long admitted = nodes.stream().filter(placement::admits).count();
    if (admitted < needed) {
      return "%d replicas need as many nodes, and %d can take one".formatted(needed, admitted);
    }
    return placement.unmet(nodes) > placement.replicas() - needed
        ? "too few nodes match " + PlacementText.constraints(placement.constraints())
        : null;
  }

  private static @Nullable String ofLeases(Placement placement, List<Locality> nodes) {
    for (Requirement each : placement.leasePreferences()) {
      if (nodes.stream().filter(placement::admits).noneMatch(each::allows)) {
        return "no node that may have a replica matches the lease preference " + each.text();
      }
    }
    return null;
  }
}
