package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.sqlfrontend.system.CatalogTable;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SystemKey;
import io.massifdb.sqlfrontend.system.TableIndex;
import io.massifdb.sqlfrontend.system.function.ObjectDefinitions;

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
