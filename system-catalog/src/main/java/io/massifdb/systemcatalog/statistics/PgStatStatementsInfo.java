package io.massifdb.systemcatalog.statistics;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.StatisticsPort;
import io.massifdb.systemcatalog.state.StatisticsPort.Detail;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_stat_statements_info`.
final class PgStatStatementsInfo extends ListedTable {
  PgStatStatementsInfo() {
    super("pg_stat_statements_info");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    StatisticsPort.Statements all =
        database.state().statistics().statements(name(), Detail.NO_ENTRIES);
    rows.add().set("dealloc", all.evictions()).set("stats_reset", all.resetMicros());
  }
}
