package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.pgcatalog.PgCollation;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `information_schema.collations`: the rows of pg_collation in the standard's form.
public final class InformationCollations extends ListedTable {

  public InformationCollations() {
    super(SystemSchemas.INFORMATION_SCHEMA, "collations");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (PgCollation.Named collation : PgCollation.names(database)) {
      rows.add()
          .set("collation_catalog", database.name())
          .set("collation_schema", database.schemaName(collation.schema()))
          .set("collation_name", collation.name())
          .set("pad_attribute", "NO PAD");
    }
  }
}
