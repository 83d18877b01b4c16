package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.ZoneConfiguration;
import io.massifdb.catalog.zone.Zones;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.PlacementText;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.PlacementState;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.time.Duration;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// `massif_internal.massif_zones`, which implements SHOW ZONE CONFIGURATION. It lists the cluster,
/// each database, each table of this database, and explicitly configured tables of other databases.
public final class MassifZones extends ListedTable {
  public MassifZones() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_zones");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    CatalogSnapshot catalog = database.context().catalog();
    Duration usualTtl = database.state().placement().map(PlacementState::usualGcTtl).orElse(null);
    for (Descriptor object : Zones.objects(catalog)) {
      if (!(object instanceof TableDescriptor table)
          || table.databaseId() == database.id()
          || !Zones.own(table).isInherited()) {
        fill(rows.add(), catalog, object, usualTtl);
      }
    }
  }

  private static void fill(
      RowSet.Row row, CatalogSnapshot catalog, Descriptor object, @Nullable Duration usualTtl) {
    Placement placement = Zones.of(catalog, object);
    Duration ttl = placement.gcTtl() == null ? usualTtl : placement.gcTtl();
    ZoneConfiguration full =
        new ZoneConfiguration(
            placement.replicas(),
            placement.constraints(),
            placement.leasePreferences(),
            ttl == null
                ? null
                : Integer.valueOf(Math.clamp(ttl.toSeconds(), 1, Integer.MAX_VALUE)));
    Descriptor source = source(catalog, object);
    String target = Zones.target(catalog, object);
    String sourceTarget = Zones.target(catalog, source);
    // The cluster's row also lists the built-in defaults, since it has nothing to inherit from.
    ZoneConfiguration own = object instanceof ClusterDescriptor ? full : Zones.own(object);
    row.set("target", target)
        .set("inherited_from", sourceTarget)
        .set("num_replicas", (long) placement.replicas())
        .set("constraints", PlacementText.constraints(placement.constraints()))
        .set("lease_preferences", PlacementText.leasePreferences(placement.leasePreferences()))
        .set("gc_ttl_seconds", ttl == null ? null : Long.valueOf(ttl.toSeconds()))
        .set("raw_config_sql", own.isInherited() ? null : sql(target, own))
        .set("full_config_sql", sql(sourceTarget, full));
    if (object instanceof TableDescriptor table) {
      row.set("database_name", catalog.database(table.databaseId()).orElseThrow().name())
          .set("table_name", table.name())
          .set("table_id", table.id());
    } else if (object instanceof DatabaseDescriptor) {
      row.set("database_name", object.name());
    }
  }

  /// The object itself or the nearest one above it that sets something; else the cluster.
  private static Descriptor source(CatalogSnapshot catalog, Descriptor object) {
    Descriptor parent = Zones.parent(catalog, object);
    return parent == null || !Zones.own(object).isInherited() ? object : source(catalog, parent);
  }

  private static String sql(String target, ZoneConfiguration zone) {
    StringJoiner sql =
        new StringJoiner(",\n\t", "ALTER " + target + " CONFIGURE ZONE USING\n\t", "");
    Optional.ofNullable(zone.gcTtlSeconds()).ifPresent(it -> sql.add("gc.ttlseconds = " + it));
    Optional.ofNullable(zone.replicas()).ifPresent(it -> sql.add("num_replicas = " + it));
    Optional.ofNullable(zone.constraints())
        .ifPresent(it -> sql.add("constraints = '" + PlacementText.constraints(it) + "'"));
    Optional.ofNullable(zone.leasePreferences())
        .ifPresent(
            it -> sql.add("lease_preferences = '" + PlacementText.leasePreferences(it) + "'"));
    return sql.toString();
  }
}
