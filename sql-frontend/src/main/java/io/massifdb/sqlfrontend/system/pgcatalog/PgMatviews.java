package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.system.CatalogTable;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SystemKey;
import io.massifdb.sqlfrontend.system.function.ObjectDefinitions;

/// `pg_catalog.pg_matviews`: materialised views with their queries.
public final class PgMatviews extends CatalogTable {
  public PgMatviews() {
    super("pg_matviews", 0.01, SystemKey.name("matviewname"), SystemKey.schema("schemaname"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (TableDescriptor table : rows.wantedTables(database)) {
      if (table.isMaterializedView()) {
        rows.add()
            .set("schemaname", database.schemaName(table.schemaId()))
            .set("matviewname", table.name())
            .set("matviewowner", database.roleName(table.owner()))
            .set("hasindexes", !DatabaseView.indexes(table).isEmpty())
            .set("ispopulated", table.properties().populated())
            .setOnRead("definition", session -> new ObjectDefinitions(session).view(table));
      }
    }
  }
}
