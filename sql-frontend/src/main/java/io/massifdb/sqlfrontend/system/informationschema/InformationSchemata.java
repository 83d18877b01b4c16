package io.massifdb.sqlfrontend.system.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;

/// `information_schema.schemata`: the schemas of the current database, in the standard's form.
public final class InformationSchemata extends ListedTable {
  public InformationSchemata() {
    super(SystemSchemas.INFORMATION_SCHEMA, "schemata");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (DatabaseView.SchemaView schema : database.schemas()) {
      rows.add()
          .set("catalog_name", database.name())
          .set("schema_name", schema.name())
          .set("schema_owner", database.roleName(schema.owner()));
    }
  }
}
