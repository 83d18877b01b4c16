package io.massifdb.planner.statistics;

/// What the planner asks about the data.
@FunctionalInterface
public interface Statistics {
  /// Nothing is known.
  Statistics UNKNOWN = _ -> TableStatistics.UNKNOWN;

  /// What is known of a table.
  TableStatistics table(long tableId);

  /// Changes whenever [#table] begins to give another object for some table.
  default long version() {
    return 0;
  }

  /// Estimated number of rows of a table.
  default double rowCount(long tableId) {
    return table(tableId).rows();
  }
}
