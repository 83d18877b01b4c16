package io.massifdb.sqlfrontend.system.statistics;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;

/// `pg_stat_database_conflicts`. Its counts are about standby servers, so they are NULL.
final class PgStatDatabaseConflicts extends ListedTable {
  PgStatDatabaseConflicts() {
    super("pg_stat_database_conflicts");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (DatabaseDescriptor each : database.catalog().databases()) {
      rows.add().set("datid", each.id()).set("datname", each.name());
    }
  }
}
