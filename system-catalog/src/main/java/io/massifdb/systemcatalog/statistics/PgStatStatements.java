package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.StatementCost;
import io.massifdb.systemcatalog.state.StatisticsPort.Detail;
import io.massifdb.systemcatalog.state.Timing;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_stat_statements`: the statements that have succeeded at least once.
final class PgStatStatements extends ListedTable {
  static final String NAME = "pg_stat_statements";
  private static final long BLOCK_BYTES = 8192;

  PgStatStatements() {
    super(NAME);
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    for (StatementCost cost :
        database.state().statistics().statements(NAME, Detail.ENTRIES).entries()) {
      if (cost.execution().count() > 0) {
        RowSet.Row row =
            addRow(rows, cost, rights)
                .set("toplevel", true)
                .set("plans", cost.planning().count())
                .set(
                    "temp_blks_written", Math.ceilDiv(cost.totals().temporaryBytes(), BLOCK_BYTES));
        setTimes(row, "plan", cost.planning());
        setTimes(row, "exec", cost.execution());
      }
    }
  }

  /// Starts a row with the columns that `massif_statements` has too.
  static RowSet.Row addRow(RowSet rows, StatementCost cost, Rights rights) {
    boolean visible = isVisible(cost.key(), rights);
    return rows.add()
        .set("userid", cost.key().userId())
        .set("dbid", cost.key().databaseId())
        .set("queryid", visible ? (Object) cost.key().queryId() : null)
        .set("query", visible ? cost.query() : "<insufficient privilege>")
        .set("calls", cost.execution().count())
        .set("rows", cost.totals().rows());
  }

  /// As in PostgreSQL, it is not enough to be a member of the role.
  static boolean isVisible(StatementCost.Key key, Rights rights) {
    return rights.has(PredefinedRole.READ_ALL_STATS) || rights.id() == key.userId();
  }

  private static void setTimes(RowSet.Row row, String phase, Timing timing) {
    row.set("total_" + phase + "_time", timing.total())
        .set("min_" + phase + "_time", timing.min())
        .set("max_" + phase + "_time", timing.max())
        .set("mean_" + phase + "_time", timing.mean())
        .set("stddev_" + phase + "_time", timing.deviation());
  }
}
