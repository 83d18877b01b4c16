package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

/// `massif_internal.massif_storage_keys`: whether each table's rows are stored by primary key or by
/// row number, and the statement that converts a table to its primary key.
public final class MassifStorageKeys extends ListedTable {
  public MassifStorageKeys() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_storage_keys");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    CatalogSnapshot catalog = database.catalog();
    for (TableDescriptor table : catalog.tables(database.id())) {
      String schema = catalog.schema(table.schemaId()).orElseThrow().name();
      if (!table.isView() && !table.isPartitioned() && !CatalogNames.isTemporary(schema)) {
        rows.add()
            .set("table_id", table.id())
            .set("schema_name", schema)
            .set("table_name", table.name())
            .set("stored_by", table.hasImplicitKey() ? "row number" : "primary key")
            .set(
                "conversion",
                table.convertibleKey().map(key -> conversion(schema, table, key)).orElse(null));
      }
    }
  }

  private static String conversion(String schema, TableDescriptor table, IndexDescriptor key) {
    List<String> columns =
        Each.map(key.columnIds(), id -> Quoting.identifier(table.column(id).name()));
    return "ALTER TABLE %s.%s ALTER PRIMARY KEY USING COLUMNS (%s)"
        .formatted(
            Quoting.identifier(schema),
            Quoting.identifier(table.name()),
            String.join(", ", columns));
  }
}
