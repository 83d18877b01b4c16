package io.massifdb.sqlfrontend.system.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;

/// `information_schema.tables`: tables and views, in the standard's form.
public final class InformationTables extends ListedTable {
  public InformationTables() {
    super(SystemSchemas.INFORMATION_SCHEMA, "tables");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RelationView relation : database.tablesAndViews()) {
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
