package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.state.Counts;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `pg_stat_xact_all_tables` and its `sys` and `user` variants: the counts of the open transaction
/// block.
final class PgStatXactTables extends ListedTable {
  private final Scope scope;

  PgStatXactTables(Scope scope) {
    super(scope.view("pg_stat_xact", "tables"));
    this.scope = scope;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Counts counts = database.state().statistics().ofTransaction();
    for (RelationView relation : scope.tables(database)) {
      RowSet.Row row = Scope.addRow(rows, relation);
      TableDescriptor table = relation.table();
      if (table != null) {
        PgStatTables.setAccesses(row, table, counts);
      }
    }
  }
}
