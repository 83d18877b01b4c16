package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.planner.statistics.TableStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The statistics that one planning has read. The plan is outdated once one of them is replaced.
///
/// A plan over hundreds of partitions takes long to make, and one of them is analyzed all the time.
/// So it outlasts small changes in a few partitions, which keeps the planning for each analysis
/// constant.
///
/// Thread-safe after the planning.
public final class UsedStatistics implements Statistics {
  /// For a plan that no statistics would change.
  static final UsedStatistics NONE = new UsedStatistics(Statistics.UNKNOWN);

  /// The plan outlasts new statistics in one of this many partitions.
  private static final int PARTITIONS_PER_CHANGE = 16;

  private final Statistics source;
  private final Map<Long, TableStatistics> used = new HashMap<>();
  private final Set<Long> partitions = new HashSet<>();
  private volatile long checkedVersion;

  UsedStatistics(Statistics source) {
    this.source = source;
    this.checkedVersion = source.version();
  }

  @Override
  public TableStatistics table(long tableId) {
    return used.computeIfAbsent(tableId, source::table);
  }

  /// Ends the planning.
  UsedStatistics under(CatalogSnapshot catalog) {
    for (long id : used.keySet()) {
      if (catalog
          .table(id)
          .filter(it -> it.isPartition() || it.inheritance().hasParents())
          .isPresent()) {
        partitions.add(id);
      }
    }
    return this;
  }

  private static boolean areAlike(TableStatistics old, TableStatistics now) {
    return old.columns().keySet().equals(now.columns().keySet())
        && Math.max(old.rows(), now.rows()) < 2 * Math.max(1, Math.min(old.rows(), now.rows()));
  }

  @SuppressWarnings("ReferenceEquality")
  public // statistics are replaced, never changed
  boolean areCurrent() {
    long version = source.version();
    if (version == checkedVersion) {
      return true;
    }
    int changesLeft = partitions.size() / PARTITIONS_PER_CHANGE;
    for (Map.Entry<Long, TableStatistics> entry : used.entrySet()) {
      TableStatistics now = source.table(entry.getKey());
      if (now != entry.getValue()
          && (changesLeft-- == 0
              || !partitions.contains(entry.getKey())
              || !areAlike(entry.getValue(), now))) {
        return false;
      }
    }
    checkedVersion = version;
    return true;
  }
}
