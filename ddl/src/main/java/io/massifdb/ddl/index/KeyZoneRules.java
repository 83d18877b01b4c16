package io.massifdb.ddl.index;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.zone.ZoneDatabase;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;

/// The part of REINDEX that puts a primary key or a partition key under this node's time zone
/// rules. No row moves: a generated column keeps its values, as in PostgreSQL, and a partition must
/// hold only rows that these rules would send there.
final class KeyZoneRules {
  private KeyZoneRules() {}

  static SchemaChange renewed(long tableId, SchemaChange change) {
    CatalogSnapshot catalog = change.catalog();
    TableDescriptor table = catalog.table(tableId).orElseThrow();
    if (!IndexZoneRules.differ(table, table.primary(), catalog)) {
      return change;
    }
    IndexDescriptor key = IndexZoneRules.renewed(table, table.primary(), catalog);
    SchemaChange result =
        change.then(
            SchemaChange.of(catalog.with(table.withPrimary(key).withVersion(table.version() + 1))));
    if (table.isPartitioned()) {
      for (TableDescriptor leaf : PartitionTree.leaves(catalog, table)) {
        String bounds = PartitionConstraint.of(catalog, leaf);
        if (bounds != null) {
          result =
              result.with(
                  new SchemaChange.NewCheck(
                      leaf.id(),
                      "(" + StoredText.resolved("NOT (" + bounds + ")") + ")",
                      KeyZoneRules::misplaced));
        }
      }
    }
    return result;
  }

  private static SqlException misplaced(TableDescriptor leaf) {
    return new SqlException(
            SqlState.CHECK_VIOLATION,
            "a row would be outside of the bounds of partition \"%s\" under the time zone rules %s"
                .formatted(leaf.name(), ZoneDatabase.version()))
        .withHint("Detach the partition, reindex again, and insert its rows into its parent.");
  }
}
