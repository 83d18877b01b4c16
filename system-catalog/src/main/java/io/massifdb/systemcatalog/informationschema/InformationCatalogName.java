package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.information_schema_catalog_name`: the current database.
public final class InformationCatalogName extends ListedTable {
  public InformationCatalogName() {
    super(SystemSchemas.INFORMATION_SCHEMA, "information_schema_catalog_name");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    rows.add().set("catalog_name", database.name());
  }
}
