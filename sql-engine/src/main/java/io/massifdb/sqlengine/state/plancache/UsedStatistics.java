package io.massifdb.sqlengine.state.plancache;

import io.massifdb.planner.statistics.Statistics;
import io.massifdb.planner.statistics.TableStatistics;
import java.util.HashMap;
import java.util.Map;

/// The statistics that one planning has read. The plan is outdated once one of them is replaced.
/// Thread-safe after the planning.
public final class UsedStatistics implements Statistics {
  /// For a plan that no statistics would change.
  static final UsedStatistics NONE = new UsedStatistics(Statistics.UNKNOWN);

  private final Statistics source;
  private final Map<Long, TableStatistics> used = new HashMap<>();
  private volatile long checkedVersion;

  UsedStatistics(Statistics source) {
    this.source = source;
    this.checkedVersion = source.version();
  }

  @Override
  public TableStatistics table(long tableId) {
    return used.computeIfAbsent(tableId, source::table);
  }

  @SuppressWarnings("ReferenceEquality")
  public // statistics are replaced, never changed
  boolean areCurrent() {
    long version = source.version();
    if (version == checkedVersion) {
      return true;
    }
    for (Map.Entry<Long, TableStatistics> entry : used.entrySet()) {
      if (source.table(entry.getKey()) != entry.getValue()) {
        return false;
      }
    }
    checkedVersion = version;
    return true;
  }
}
