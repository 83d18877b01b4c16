package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.SystemState;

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
