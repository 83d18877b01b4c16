package io.massifdb.sqlfrontend.system.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;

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
