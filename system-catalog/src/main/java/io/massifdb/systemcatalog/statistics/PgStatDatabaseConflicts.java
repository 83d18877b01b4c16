package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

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
