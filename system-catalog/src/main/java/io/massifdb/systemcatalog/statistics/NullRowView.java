package io.massifdb.systemcatalog.statistics;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// A view of one row about a mechanism that MassifDB does not have. Tools expect the row; its
/// figures are NULL.
final class NullRowView extends ListedTable {
  NullRowView(String name) {
    super(name);
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    rows.add();
  }
}
