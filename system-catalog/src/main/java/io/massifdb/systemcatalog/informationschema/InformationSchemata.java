package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.ObjectLookup;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `information_schema.schemata`: the schemas of the current database, in the standard's form.
public final class InformationSchemata extends CatalogTable {
  public InformationSchemata() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "schemata",
        0.01,
        SystemKey.of("schema_name", ObjectLookup.SCHEMA_NAME));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (DatabaseView.SchemaView schema : rows.wantedSchemas(database)) {
      rows.add(Audience.usersOfSchema(schema.oid()))
          .set("catalog_name", database.name())
          .set("schema_name", schema.name())
          .set("schema_owner", database.roleName(schema.owner()));
    }
  }
}
