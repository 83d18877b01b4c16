package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.function.ObjectDefinitions;

/// `pg_catalog.pg_matviews`: materialised views with their queries.
public final class PgMatviews extends ListedTable {
  public PgMatviews() {
    super("pg_matviews");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : database.tables()) {
      if (table.isMaterializedView()) {
        rows.add()
            .set("schemaname", database.schemaName(table.schemaId()))
            .set("matviewname", table.name())
            .set("matviewowner", database.roleName(table.owner()))
            .set("hasindexes", !DatabaseView.indexes(table).isEmpty())
            .set("ispopulated", table.properties().populated())
            .set("definition", new ObjectDefinitions(database).view(table));
      }
    }
  }
}
