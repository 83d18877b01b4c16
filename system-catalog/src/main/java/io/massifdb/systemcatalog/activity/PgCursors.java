package io.massifdb.systemcatalog.activity;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_catalog.pg_cursors`: the open cursors of the session.
public final class PgCursors extends ListedTable {
  public PgCursors() {
    super("pg_cursors");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (SystemState.OpenCursor cursor : database.state().cursors()) {
      rows.add()
          .set("name", cursor.name())
          .set("statement", cursor.sql())
          .set("is_holdable", cursor.holdable())
          .set("is_binary", cursor.binary())
          .set("is_scrollable", cursor.scrollable())
          .set("creation_time", cursor.createdMicros());
    }
  }
}
