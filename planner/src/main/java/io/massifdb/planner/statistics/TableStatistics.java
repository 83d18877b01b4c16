package io.massifdb.planner.statistics;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What is known of a table's rows.
///
/// @param rows estimated number of rows
/// @param columns by column id
public record TableStatistics(double rows, Map<Integer, ColumnStatistics> columns) {
  /// Nothing but a guess, for tables that were never looked at.
  public static final TableStatistics UNKNOWN = ofRows(1000);

  public TableStatistics {
    columns = new TreeMap<>(columns);
  }

  /// Only the number of rows is known.
  public static TableStatistics ofRows(double rows) {
    return new TableStatistics(rows, Map.of());
  }

  /// The best guess for the table after it has grown to so many rows. A sample of less than a tenth
  /// of them says nothing about the columns any more.
  public TableStatistics grownTo(double now) {
    if (now > 10 * rows) {
      return ofRows(now);
    }
    Map<Integer, ColumnStatistics> grown = new TreeMap<>(columns);
    grown.replaceAll((_, column) -> column.grown(rows, now / rows));
    return new TableStatistics(now, grown);
  }

  public @Nullable ColumnStatistics column(int columnId) {
    return columns.get(columnId);
  }
}
