package io.massifdb.sqlfrontend.validate;

import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlIdentifier;

/// Where the text of a query names one column of a table: the first characters, counted from 1.
final class ColumnPlaces {
  private final long tableId;
  private final int columnId;
  private final SortedSet<Integer> starts = new TreeSet<>();

  ColumnPlaces(long tableId, int columnId) {
    this.tableId = tableId;
    this.columnId = columnId;
  }

  void note(long table, int column, SqlIdentifier name) {
    if (table == tableId && column == columnId) {
      starts.add(startOf(name));
    }
  }

  /// Of the last part of a name.
  static int startOf(SqlIdentifier name) {
    return name.getComponentParserPosition(name.names.size() - 1).getColumnNum();
  }

  SortedSet<Integer> starts() {
    return starts;
  }
}
