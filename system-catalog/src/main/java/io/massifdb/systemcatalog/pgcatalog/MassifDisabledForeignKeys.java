package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `massif_internal.massif_disabled_foreign_keys`: the tables whose changes neither check nor act
/// on foreign keys. PostgreSQL shows that in `pg_trigger`, where keys have no rows here.
public final class MassifDisabledForeignKeys extends ListedTable {
  public MassifDisabledForeignKeys() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_disabled_foreign_keys");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : database.catalog().tables(database.id())) {
      if (table.triggers().foreignKeysDisabled()) {
        rows.add().set("table_id", table.id());
      }
    }
  }
}
