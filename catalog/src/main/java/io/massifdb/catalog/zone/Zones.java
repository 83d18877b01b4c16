package io.massifdb.catalog.zone;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.ZoneConfiguration;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.text.Quoting;
import io.massifdb.kvapi.placement.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Resolves zone configurations field by field: a partition inherits from its parent, any other
/// table from its database, and a database from the cluster's default.
public final class Zones {
  private Zones() {}

  /// Returns the configuration that `ALTER RANGE default` has set.
  public static ZoneConfiguration clusterDefault(CatalogSnapshot catalog) {
    return catalog.cluster().zone();
  }

  public static CatalogSnapshot withClusterDefault(
      CatalogSnapshot catalog, ZoneConfiguration zone) {
    ClusterDescriptor cluster = catalog.cluster();
    return zone.equals(cluster.zone()) ? catalog : catalog.with(cluster.withZone(zone));
  }

  /// Returns the configuration set on the object itself, without inherited values.
  public static ZoneConfiguration own(@Nullable Descriptor object) {
    return switch (object) {
      case ClusterDescriptor cluster -> cluster.zone();
      case DatabaseDescriptor database -> database.zone();
      case TableDescriptor table -> table.properties().zone();
      case null, default -> ZoneConfiguration.INHERITED;
    };
  }

  /// Returns the effective placement of the cluster, a database or a table.
  public static Placement of(CatalogSnapshot catalog, Descriptor object) {
    return own(object).under(ofParent(catalog, object));
  }

  public static Placement ofParent(CatalogSnapshot catalog, Descriptor object) {
    Descriptor parent = parent(catalog, object);
    return parent == null ? Placement.DEFAULT : of(catalog, parent);
  }

  /// Null for the cluster.
  public static @Nullable Descriptor parent(CatalogSnapshot catalog, Descriptor object) {
    return switch (object) {
      case ClusterDescriptor _ -> null;
      case TableDescriptor table when table.isPartition() -> PartitionTree.parent(catalog, table);
      case TableDescriptor table -> catalog.database(table.databaseId()).orElseThrow();
      default -> catalog.cluster();
    };
  }

  /// The object as CONFIGURE ZONE names it, such as `TABLE bank.public.accounts`.
  public static String target(CatalogSnapshot catalog, Descriptor object) {
    return switch (object) {
      case ClusterDescriptor _ -> "RANGE default";
      case TableDescriptor table ->
          Stream.of(
                  catalog.database(table.databaseId()).orElseThrow(),
                  catalog.schema(table.schemaId()).orElseThrow(),
                  table)
              .map(it -> Quoting.identifier(it.name()))
              .collect(Collectors.joining(".", "TABLE ", ""));
      default -> "DATABASE " + Quoting.identifier(object.name());
    };
  }

  /// The cluster, the databases, and the tables that store rows.
  public static List<Descriptor> objects(CatalogSnapshot catalog) {
    List<Descriptor> all = new ArrayList<>(List.of(catalog.cluster()));
    all.addAll(catalog.databases());
    catalog.relations().stream()
        .filter(it -> it instanceof TableDescriptor table && !table.isView())
        .forEach(all::add);
    return all;
  }

  public static Placement ofCluster(CatalogSnapshot catalog) {
    return clusterDefault(catalog).under(Placement.DEFAULT);
  }
}
