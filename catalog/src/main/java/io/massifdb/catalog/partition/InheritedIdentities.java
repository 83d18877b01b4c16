package io.massifdb.catalog.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;

/// A partition shares the identity columns of its ancestors. Only the ancestor stores the identity.
public final class InheritedIdentities {
  private InheritedIdentities() {}

  /// Returns the table as a statement sees it. The result must not be stored.
  public static TableDescriptor of(CatalogSnapshot catalog, TableDescriptor table) {
    if (!table.isPartition()) {
      return table;
    }
    TableDescriptor result = table;
    for (TableDescriptor ancestor : PartitionTree.ancestors(catalog, table)) {
      for (ColumnDescriptor identity :
          Each.filter(ancestor.visibleColumns(), it -> it.filling().isIdentity())) {
        // A default or an identity that the partition itself has stored stays in force.
        ColumnDescriptor own = result.column(identity.name()).orElse(identity);
        if (own.defaultSql() == null) {
          result =
              result.withColumn(
                  own.id(),
                  it -> it.withFilling(identity.filling()).withDefault(identity.defaultSql()));
        }
      }
    }
    return result;
  }
}
