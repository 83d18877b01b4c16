package io.massifdb.systemcatalog.statistics;

import io.massifdb.systemcatalog.activity.PgStatActivity;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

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
            .set("encrypted", false)
            .set("credentials_delegated", false);
      }
    }
  }
}
