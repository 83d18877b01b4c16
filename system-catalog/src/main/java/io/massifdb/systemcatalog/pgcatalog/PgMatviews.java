package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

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
