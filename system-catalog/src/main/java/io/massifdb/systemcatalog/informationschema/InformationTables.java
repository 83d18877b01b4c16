package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `information_schema.tables`: tables and views, in the standard's form.
public final class InformationTables extends CatalogTable {
  public InformationTables() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "tables",
        0.5,
        SystemKey.name("table_name"),
        SystemKey.schema("table_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RelationView relation : rows.wantedTablesAndViews(database)) {
      boolean table = relation.kind() == RelationView.Kind.TABLE;
      rows.add()
          .set("table_catalog", database.name())
          .set("table_schema", relation.schema())
          .set("table_name", relation.name())
          .set("table_type", table ? "BASE TABLE" : "VIEW")
          .set("is_insertable_into", table ? "YES" : "NO")
          .set("is_typed", "NO");
    }
  }
}
