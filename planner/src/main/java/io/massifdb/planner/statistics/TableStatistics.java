package io.massifdb.planner.statistics;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The statistics of a table.
///
/// @param rows the estimated number of rows
/// @param columns by column id
public record TableStatistics(double rows, Map<Integer, ColumnStatistics> columns) {
  /// The default for tables that were never analyzed.
  public static final TableStatistics UNKNOWN = ofRows(1000);

  public TableStatistics {
    columns = new TreeMap<>(columns);
  }

  public static TableStatistics ofRows(double rows) {
    return new TableStatistics(rows, Map.of());
  }

  /// Scales the statistics for a table that has grown to `now` rows. After more than tenfold growth
  /// the column statistics are dropped as meaningless.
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
