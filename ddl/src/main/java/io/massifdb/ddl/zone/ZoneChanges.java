package io.massifdb.ddl.zone;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.ZoneConfiguration;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.zone.Zones;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.placement.PlacementText;
import io.massifdb.kvapi.placement.Requirement;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.ZoneValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Computes the catalog after CONFIGURE ZONE.
public final class ZoneChanges {
  private static final int REPLICAS_MAX = 15;

  /// Parameters that CockroachDB has and MassifDB does not support.
  private static final Set<String> UNSUPPORTED =
      Set.of(
          "range_min_bytes", "range_max_bytes", "global_reads", "num_voters", "voter_constraints");

  private ZoneChanges() {}

  /// @param nodes supplies the localities of the active nodes, and blocks
  public static SchemaChange configure(
      Ddl.ConfigureZone statement, DdlContext context, Supplier<List<Locality>> nodes) {
    CatalogSnapshot before = context.catalog();
    if (statement.ifExists() && context.findRelation(statement.name()).isEmpty()) {
      return SchemaChange.nothing(
          before,
          "00000",
          "relation \"" + DdlContext.last(statement.name()) + "\" does not exist, skipping");
    }
    Descriptor object = object(statement, context);
    ZoneConfiguration zone =
        statement.values().isEmpty() ? ZoneConfiguration.INHERITED : Zones.own(object);
    for (ZoneValue value : statement.values()) {
      zone = with(zone, value, Zones.ofParent(before, object));
    }
    if (zone.equals(Zones.own(object))) {
      return SchemaChange.of(before);
    }
    CatalogSnapshot after = with(before, object, zone);
    // DISCARD must work whatever has happened to the nodes.
    new ZoneChecks(statement.values().isEmpty() ? null : nodes).check(before, after, object);
    return object instanceof TableDescriptor table
        ? withNoticeOfSplit(after, table)
        : SchemaChange.of(after);
  }

  /// A range has one placement, so tables of a tenant group that differ in it lie apart.
  private static SchemaChange withNoticeOfSplit(CatalogSnapshot catalog, TableDescriptor changed) {
    Map<Long, TableDescriptor> byGroup = new HashMap<>();
    for (TableDescriptor leaf :
        PartitionTree.leaves(catalog, catalog.table(changed.id()).orElseThrow())) {
      byGroup.put(leaf.tenancy().groupNumber(), leaf);
    }
    byGroup.remove(GroupKeys.NONE);
    for (TableDescriptor other : catalog.tables(changed.databaseId())) {
      TableDescriptor leaf = byGroup.get(other.tenancy().groupNumber());
      if (leaf != null
          && !other.isPartitioned()
          && !Zones.of(catalog, leaf).equals(Zones.of(catalog, other))) {
        return SchemaChange.of(catalog)
            .with(
                new SchemaChange.Notice(
                    "00000",
                    "tables \"%s\" and \"%s\" of one tenant group are placed differently"
                        .formatted(leaf.name(), other.name()),
                    "They share no range until their zone configurations are equal."));
      }
    }
    return SchemaChange.of(catalog);
  }

  private static Descriptor object(Ddl.ConfigureZone statement, DdlContext context) {
    String name = DdlContext.last(statement.name());
    return switch (statement.target()) {
      case RANGE -> context.catalog().cluster();
      case DATABASE ->
          context
              .catalog()
              .database(name)
              .orElseThrow(() ->
                  new SqlException(
                      SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist"));
      case TABLE -> {
        TableDescriptor table = context.table(statement.name());
        if (CatalogNames.isTemporary(
            context.catalog().schema(table.schemaId()).orElseThrow().name())) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "a temporary table cannot have a zone configuration");
        }
        yield table;
      }
    };
  }

  private static CatalogSnapshot with(
      CatalogSnapshot catalog, Descriptor object, ZoneConfiguration zone) {
    return switch (object) {
      case DatabaseDescriptor database -> catalog.with(database.withZone(zone));
      case TableDescriptor table ->
          catalog.with(
              table
                  .withProperties(table.properties().withZone(zone))
                  .withVersion(table.version() + 1));
      default -> Zones.withClusterDefault(catalog, zone);
    };
  }

  private static ZoneConfiguration with(ZoneConfiguration zone, ZoneValue value, Placement parent) {
    Integer replicas = zone.replicas();
    List<Requirement> constraints = zone.constraints();
    List<Requirement> preferences = zone.leasePreferences();
    Integer ttl = zone.gcTtlSeconds();
    switch (value.field()) {
      case "num_replicas" -> replicas = read(value, parent.replicas(), ZoneChanges::replicas);
      case "constraints" ->
          constraints = read(value, parent.constraints(), PlacementText::readConstraints);
      case "lease_preferences" ->
          preferences = read(value, parent.leasePreferences(), PlacementText::readLeasePreferences);
      case "gc.ttlseconds" -> {
        Duration inherited = parent.gcTtl();
        ttl =
            read(
                value,
                inherited == null ? null : Integer.valueOf((int) inherited.toSeconds()),
                text -> number(text, Integer.MAX_VALUE));
      }
      default ->
          throw new SqlException(
              UNSUPPORTED.contains(value.field())
                  ? SqlState.FEATURE_NOT_SUPPORTED
                  : SqlState.INVALID_PARAMETER_VALUE,
              "unsupported zone configuration parameter \"" + value.field() + "\"",
              null,
              "The parameters are num_replicas, constraints, lease_preferences and gc.ttlseconds.");
    }
    return new ZoneConfiguration(replicas, constraints, preferences, ttl);
  }

  private static <T> @Nullable T read(
      ZoneValue value, @Nullable T ofParent, Function<String, T> reader) {
    String text = value.text();
    if (text == null) {
      return value.fromParent() ? ofParent : null;
    }
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException e) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "invalid value for " + value.field() + ": " + e.getMessage());
    }
  }

  private static int replicas(String text) {
    int replicas = number(text, REPLICAS_MAX);
    if (replicas == 2) {
      throw new IllegalArgumentException("two replicas survive no failure; take one or three");
    }
    return replicas;
  }

  private static int number(String text, int max) {
    long number = text.matches("[0-9]{1,10}") ? Long.parseLong(text) : 0;
    if (number < 1 || number > max) {
      throw new IllegalArgumentException("it must be a whole number from 1 to " + max);
    }
    return (int) number;
  }
}
