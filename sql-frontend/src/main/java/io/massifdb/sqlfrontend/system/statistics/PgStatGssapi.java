package io.massifdb.sqlfrontend.system.statistics;

import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.activity.Activity;
import io.massifdb.sqlfrontend.system.pgcatalog.PgStatActivity;

/// `pg_stat_gssapi`: the sessions that the role may see, none of which uses GSSAPI.
final class PgStatGssapi extends ListedTable {
  PgStatGssapi() {
    super("pg_stat_gssapi");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (Activity.SessionStatus session : database.state().activity().sessions(name())) {
      if (PgStatActivity.isVisible(database, session.activity())) {
        rows.add()
            .set("pid", session.activity().processId())
            .set("gss_authenticated", false)
            .set("encrypted", false);
      }
    }
  }
}
