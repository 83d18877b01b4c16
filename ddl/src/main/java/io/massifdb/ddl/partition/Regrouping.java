package io.massifdb.ddl.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.declaration.TenantSets;
import io.massifdb.ddl.table.Truncation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Puts partitions into their tenant groups (ADR 0136). A new table gets its number at once. Any
/// other is rewritten, because its keys begin with the number.
public final class Regrouping {
  private Regrouping() {}

  /// Places a partition that the change creates, and that has no rows yet.
  static SchemaChange ofNew(SchemaChange change, long tableId) {
    CatalogSnapshot catalog = change.catalog();
    TableDescriptor table = catalog.table(tableId).orElseThrow();
    long number = TenantGroups.wantedNumber(catalog::table, table);
    return withNoticeOfOverlap(
        change.then(
            SchemaChange.of(
                catalog.with(table.withTenancy(table.tenancy().withGroupNumber(number))))),
        table);
  }

  /// Places a table that the change attaches. It loses its own `tenant_group` instead of being
  /// refused, since a dump creates a partitioned partition as a root, which the setting
  /// `default_tenant_group` puts into a set.
  static SchemaChange ofAttached(SchemaChange change, long tableId) {
    CatalogSnapshot catalog = change.catalog();
    TableDescriptor table = catalog.table(tableId).orElseThrow();
    TableDescriptor root = PartitionTree.lineage(catalog, table).getLast();
    String own = table.tenancy().groupName();
    SchemaChange result =
        change.then(
            SchemaChange.of(catalog.with(table.withTenancy(table.tenancy().withGroupName("")))));
    if (!own.isEmpty() && !own.equals(root.tenancy().groupName())) {
      result =
          result.with(
              new SchemaChange.Notice(
                  "00000",
                  "table \"%s\" leaves tenant group \"%s\"".formatted(table.name(), own),
                  "A partition is grouped as its root \"" + root.name() + "\" says."));
    }
    return withNoticeOfOverlap(result, table).with(new SchemaChange.Regroup(tableId));
  }

  private static SchemaChange withNoticeOfOverlap(SchemaChange change, TableDescriptor partition) {
    TableDescriptor parent =
        change.catalog().table(partition.partitioning().parentId()).orElseThrow();
    return TenantSets.withNoticeOfOverlap(
        change,
        parent,
        List.of(
            new Partitioning.Partition(
                partition.id(), parent.partitioning().boundOf(partition.id()))));
  }

  /// Returns the tables that the change moves to another group, by id and with parents first.
  public static Map<Long, TableDescriptor> tables(SchemaChange change) {
    CatalogSnapshot catalog = change.catalog();
    Map<Long, TableDescriptor> tables = new LinkedHashMap<>();
    for (SchemaChange.Regroup regroup : change.regroups()) {
      TenantGroups.misplaced(catalog, catalog.table(regroup.tableId()).orElseThrow())
          .forEach(it -> tables.put(it.id(), it));
    }
    return tables;
  }

  /// Returns the table in another group, where all its indexes start empty. They get new ids, so
  /// that readers of the past, streams and the removal of dropped data see an ordinary rewrite.
  public static TableDescriptor moved(TableDescriptor table, long number) {
    return Truncation.emptied(table).withTenancy(table.tenancy().withGroupNumber(number));
  }
}
