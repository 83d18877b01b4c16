package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `pg_catalog.pg_indexes`: indexes with names and definitions.
public final class PgIndexes extends CatalogTable {
  public PgIndexes() {
    super(
        "pg_indexes",
        1,
        SystemKey.name("indexname"),
        SystemKey.parentName("tablename"),
        SystemKey.schema("schemaname"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (TableIndex index : rows.wantedIndexes(database)) {
      rows.add()
          .set("schemaname", database.schemaName(index.table().schemaId()))
          .set("tablename", index.table().name())
          .set("indexname", index.index().name())
          .setOnRead("indexdef", session -> new ObjectDefinitions(session).index(index, false));
    }
  }
}
