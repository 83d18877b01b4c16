package io.massifdb.sqlengine.state.statistics;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.StatisticsKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.planner.statistics.StatisticsCodec;
import io.massifdb.planner.statistics.TableStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The statistics of all tables. Each node writes what it collects to the system keys, and plans
/// with an in-memory copy that it refreshes periodically. The store also counts the rows that this
/// node's statements change. The counts decide when a table is analysed again, and let the planner
/// see its growth until then. Thread-safe.
public final class StatisticsStore {
  /// For more tables than this, one scan is cheaper than a read of each.
  private static final int SINGLE_READS_MAX = 8;

  private final MetaEntries entries;
  private final Map<Long, TableState> tables = new ConcurrentHashMap<>();
  private final AtomicLong version = new AtomicLong();

  public StatisticsStore(MetaEntries entries) {
    this.entries = entries;
  }

  /// Returns the result of the last analysis.
  public TableStatistics table(long tableId) {
    TableState table = tables.get(tableId);
    TableStatistics analyzed = table == null ? null : table.analyzed();
    return analyzed == null ? TableStatistics.UNKNOWN : analyzed;
  }

  /// Returns the statistics, corrected for tables that have grown since their analysis.
  public Statistics forPlanner() {
    return new Statistics() {
      @Override
      public TableStatistics table(long tableId) {
        TableState table = tables.get(tableId);
        return table == null ? TableStatistics.UNKNOWN : table.current();
      }

      @Override
      public long version() {
        return version.get();
      }
    };
  }

  private TableState state(long tableId) {
    return tables.computeIfAbsent(tableId, _ -> new TableState());
  }

  /// Stores new statistics of a table. Blocks for a consensus round.
  public void put(long tableId, TableStatistics statistics) {
    byte[] encoded = StatisticsCodec.encode(statistics);
    TableState table = state(tableId);
    table.restartCounts();
    entries.put(StatisticsKeys.table(tableId), encoded);
    table.replace(encoded, statistics);
    version.incrementAndGet();
  }

  public boolean isKnown(long tableId) {
    TableState table = tables.get(tableId);
    return table != null && table.analyzed() != null;
  }

  /// Returns the tables that have statistics or counts.
  public List<Long> trackedTables() {
    return tables.keySet().stream().sorted().toList();
  }

  /// Removes the statistics of a table. Its count of changes stays, and makes it due again.
  public void remove(long tableId) {
    Key key = StatisticsKeys.table(tableId);
    byte[] stored = entries.get(key);
    if (stored == null || entries.compareAndRemove(key, stored)) {
      adopt(tableId, null);
    }
  }

  /// Forgets a table that is not in the catalog. Its counts stay while a transaction may be
  /// creating it.
  public void drop(long tableId) {
    if (isKnown(tableId)) {
      remove(tableId);
    }
    tables.computeIfPresent(tableId, (_, table) -> table.isBeingLoaded() ? table : null);
  }

  /// Reads what another node wrote about these tables.
  public void reload(List<Long> tableIds) {
    if (tableIds.size() > SINGLE_READS_MAX) {
      refresh();
      return;
    }
    for (long tableId : tableIds) {
      adopt(tableId, entries.get(StatisticsKeys.table(tableId)));
    }
  }

  /// Reads what other nodes wrote.
  public void refresh() {
    Set<Long> absent = new TreeSet<>(tables.keySet());
    absent.removeIf(id -> !isKnown(id));
    for (KeyValue entry : entries.scan(StatisticsKeys.TABLES)) {
      long tableId = StatisticsKeys.tableId(entry.key());
      absent.remove(tableId);
      adopt(tableId, entry.value());
    }
    absent.forEach(id -> adopt(id, null));
  }

  /// Installs stored statistics. If they are unchanged the old object stays, so that plans remain
  /// valid.
  private void adopt(long tableId, byte @Nullable [] stored) {
    TableState table = state(tableId);
    if (table.isStoredAs(stored)) {
      return;
    }
    if (stored != null) {
      table.restartCounts();
    }
    table.replace(stored, stored == null ? null : StatisticsCodec.decode(stored));
    version.incrementAndGet();
  }

  /// Counts written rows.
  ///
  /// @param changed committed rows that were inserted, updated or deleted
  /// @param added committed rows by which the table has grown
  /// @param uncommitted the change in the number of rows that open transactions have added
  public void count(long tableId, long changed, long added, long uncommitted) {
    if (state(tableId).count(changed, added, uncommitted)) {
      version.incrementAndGet();
    }
  }

  /// Returns a number that changes when a transaction of this node commits rows of the table.
  public long writers(long tableId) {
    TableState table = tables.get(tableId);
    return table == null ? 0 : table.writers();
  }

  /// Resets the counts after another node has analysed the table.
  public void restartCounts(long tableId) {
    state(tableId).restartCounts();
  }

  /// Returns the rows that this node's transactions have changed since the table's last analysis.
  public long changes(long tableId) {
    return state(tableId).changed();
  }

  /// Whether the table is to be analysed again after so many changes.
  public boolean isDue(long tableId, long changes) {
    return state(tableId).isDue(changes);
  }
}
