package io.massifdb.sqlfrontend.system.statistics;

import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;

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
