package io.massifdb.sqlfrontend.system.statistics;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;

/// `pg_stat_xact_all_tables` and its two halves: what the open transaction block has done.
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
