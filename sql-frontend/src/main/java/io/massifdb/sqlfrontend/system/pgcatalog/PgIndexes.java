package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.TableIndex;
import io.massifdb.sqlfrontend.system.function.ObjectDefinitions;

/// `pg_catalog.pg_indexes`: indexes with names and definitions.
public final class PgIndexes extends ListedTable {
  public PgIndexes() {
    super("pg_indexes");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    ObjectDefinitions definitions = new ObjectDefinitions(database);
    for (TableIndex index : database.indexes()) {
      rows.add()
          .set("schemaname", database.schemaName(index.table().schemaId()))
          .set("tablename", index.table().name())
          .set("indexname", index.index().name())
          .set("indexdef", definitions.index(index, false));
    }
  }
}
