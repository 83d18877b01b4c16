package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.character_sets`: UTF8, the only one.
public final class InformationCharacterSets extends ListedTable {
  public InformationCharacterSets() {
    super(SystemSchemas.INFORMATION_SCHEMA, "character_sets");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    rows.add()
        .set("character_set_name", "UTF8")
        .set("character_repertoire", "UCS")
        .set("form_of_use", "UTF8")
        .set("default_collate_catalog", database.name())
        .set("default_collate_schema", SystemSchemas.PG_CATALOG)
        .set("default_collate_name", "C");
  }
}
