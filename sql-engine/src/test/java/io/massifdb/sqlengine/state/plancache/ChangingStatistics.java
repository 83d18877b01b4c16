package io.massifdb.sqlengine.state.plancache;

import io.massifdb.planner.statistics.Statistics;
import io.massifdb.planner.statistics.TableStatistics;
import java.util.HashMap;
import java.util.Map;

/// Statistics that a test replaces, as ANALYZE does.
final class ChangingStatistics implements Statistics {
  private final Map<Long, TableStatistics> tables = new HashMap<>();
  private long version;

  void replace(long tableId, double rows) {
    tables.put(tableId, TableStatistics.ofRows(rows));
    version++;
  }

  @Override
  public TableStatistics table(long tableId) {
    return tables.getOrDefault(tableId, TableStatistics.UNKNOWN);
  }

  @Override
  public long version() {
    return version;
  }
}
