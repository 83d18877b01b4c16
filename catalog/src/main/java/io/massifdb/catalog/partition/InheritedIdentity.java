package io.massifdb.catalog.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.PostgresVersion;

/// Since PostgreSQL 17, a row that is inserted straight into a partition draws from the identity of
/// the partitioned table. At version 15 the column stays NULL, which a trigger may rely on.
public final class InheritedIdentity {
  private InheritedIdentity() {}

  /// Returns the column as writes fill it: with the identity of an ancestor, unless it has a
  /// default of its own. An explicit value is still accepted.
  public static ColumnDescriptor of(
      ColumnDescriptor column, TableDescriptor table, CatalogSnapshot catalog) {
    if (!table.isPartition()
        || column.defaultSql() != null
        || catalog.postgresVersion() == PostgresVersion.V15) {
      return column;
    }
    return PartitionTree.ancestors(catalog, table).stream()
        .flatMap(it -> it.column(column.name()).stream())
        .filter(it -> it.filling().isIdentity())
        .findFirst()
        .map(it ->
            column
                .withDefault(it.defaultSql())
                .withFilling(ColumnDescriptor.Filling.IDENTITY_BY_DEFAULT))
        .orElse(column);
  }
}
