package io.massifdb.sqlfrontend.system.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.FixedTable;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;

/// `information_schema.collations`: the rows of pg_collation in the standard's form.
public final class InformationCollations extends ListedTable {
  private static final FixedTable COLLATIONS = new FixedTable("pg_collation");

  public InformationCollations() {
    super(SystemSchemas.INFORMATION_SCHEMA, "collations");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (var collation : COLLATIONS.content()) {
      rows.add()
          .set("collation_catalog", database.name())
          .set("collation_schema", SystemSchemas.PG_CATALOG)
          .set("collation_name", collation.get(1))
          .set("pad_attribute", "NO PAD");
    }
  }
}
