package io.massifdb.sqlfrontend.system.statistics;

import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.statistics.StatisticsPort.Detail;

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
