package io.massifdb.systemcatalog.statistics;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_stat_all_indexes` and its `sys` and `user` variants.
final class PgStatIndexes extends ListedTable {
  private final Scope scope;

  PgStatIndexes(Scope scope) {
    super(scope.view("pg_stat", "indexes"));
    this.scope = scope;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RelationView index : scope.indexes(database)) {
      Counts counts = database.state().statistics().relations(name());
      Scope.addRow(rows, index)
          .set("idx_scan", counts.get(index.oid(), Counter.SCANS))
          .set("last_idx_scan", counts.moment(index.oid(), Counter.LAST_SCAN))
          .set("idx_tup_read", counts.get(index.oid(), Counter.READ))
          .set("idx_tup_fetch", counts.get(index.oid(), Counter.FETCHED));
    }
  }
}
