package io.massifdb.planner.statistics;

/// The planner's source of table statistics.
@FunctionalInterface
public interface Statistics {
  Statistics UNKNOWN = _ -> TableStatistics.UNKNOWN;

  TableStatistics table(long tableId);

  /// Changes whenever [#table] starts to return a different object for some table.
  default long version() {
    return 0;
  }

  default double rowCount(long tableId) {
    return table(tableId).rows();
  }
}
