package io.massifdb.catalog.zone;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.kvapi.placement.Placement;

/// A table inherits from its database, and that from the cluster's default, field by field.
public final class Zones {
  private Zones() {}

  /// What `ALTER RANGE default` has set.
  public static ZoneConfiguration clusterDefault(CatalogSnapshot catalog) {
    return catalog.cluster().zone();
  }

  public static CatalogSnapshot withClusterDefault(
      CatalogSnapshot catalog, ZoneConfiguration zone) {
    ClusterDescriptor cluster = catalog.cluster();
    return zone.equals(cluster.zone()) ? catalog : catalog.with(cluster.withZone(zone));
  }

  public static Placement ofCluster(CatalogSnapshot catalog) {
    return clusterDefault(catalog).under(Placement.DEFAULT);
  }

  public static Placement of(CatalogSnapshot catalog, DatabaseDescriptor database) {
    return database.zone().under(ofCluster(catalog));
  }

  public static Placement of(CatalogSnapshot catalog, TableDescriptor table) {
    Placement parent =
        catalog
            .database(table.databaseId())
            .map(it -> of(catalog, it))
            .orElseGet(() -> ofCluster(catalog));
    return table.properties().zone().under(parent);
  }
}
