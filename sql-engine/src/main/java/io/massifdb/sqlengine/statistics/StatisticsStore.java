package io.massifdb.sqlengine.statistics;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.StatisticsKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.planner.Statistics;
import io.massifdb.planner.statistics.StatisticsCodec;
import io.massifdb.planner.statistics.TableStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The statistics of all tables. They lie in the system area, where every node writes what it
 * collected; each node plans with a copy in memory that it refreshes now and then, so asking costs
 * nothing. Also counts the rows that statements of this node changed, which tells when a table is
 * to be looked at again. Thread-safe.
 */
public final class StatisticsStore implements Statistics {
  private static final long CHANGES_MIN = 500;
  private static final double CHANGES_SHARE = 0.1;

  /** For more tables than this, one scan is cheaper than a read of each. */
  private static final int SINGLE_READS_MAX = 8;

  private final MetaEntries entries;
  private final Runnable changed;
  private final Map<Long, LongAdder> changes = new ConcurrentHashMap<>();
  private volatile Map<Long, TableStatistics> tables = new ConcurrentHashMap<>();

  /**
   * @param changed runs when plans may look different now
   */
  public StatisticsStore(MetaEntries entries, Runnable changed) {
    this.entries = entries;
    this.changed = changed;
  }

  @Override
  public TableStatistics table(long tableId) {
    return tables.getOrDefault(tableId, TableStatistics.UNKNOWN);
  }

  /** Makes new statistics of a table known. Blocks for a consensus round. */
  public void put(long tableId, TableStatistics statistics) {
    changes.remove(tableId);
    entries.put(StatisticsKeys.table(tableId), StatisticsCodec.encode(statistics));
    replace(tableId, statistics);
  }

  public boolean isKnown(long tableId) {
    return tables.containsKey(tableId);
  }

  List<Long> knownTables() {
    return tables.keySet().stream().sorted().toList();
  }

  /** Removes the statistics of a table. Its count of changes stays, and makes it due again. */
  public void remove(long tableId) {
    Key key = StatisticsKeys.table(tableId);
    byte[] stored = entries.get(key);
    if (stored == null || entries.compareAndRemove(key, stored)) {
      replace(tableId, null);
    }
  }

  /** Reads what another node wrote about these tables. */
  public void reload(List<Long> tableIds) {
    if (tableIds.size() > SINGLE_READS_MAX) {
      refresh();
      return;
    }
    for (long tableId : tableIds) {
      byte[] stored = entries.get(StatisticsKeys.table(tableId));
      replace(tableId, stored == null ? null : StatisticsCodec.decode(stored));
    }
  }

  private void replace(long tableId, @Nullable TableStatistics now) {
    TableStatistics before = now == null ? tables.remove(tableId) : tables.put(tableId, now);
    if (before == null ? now != null : now == null || now.rows() != before.rows()) {
      changed.run();
    }
  }

  /** Reads what other nodes wrote. */
  public void refresh() {
    Map<Long, TableStatistics> read = new ConcurrentHashMap<>();
    for (KeyValue entry : entries.scan(StatisticsKeys.TABLES)) {
      byte[] value = entry.value();
      if (value != null) {
        read.put(StatisticsKeys.tableId(entry.key()), StatisticsCodec.decode(value));
      }
    }
    boolean different = !read.keySet().containsAll(tables.keySet());
    for (Map.Entry<Long, TableStatistics> entry : read.entrySet()) {
      if (entry.getValue().rows() != table(entry.getKey()).rows()) {
        changes.remove(entry.getKey());
        different = true;
      }
    }
    tables = read;
    if (different) {
      changed.run();
    }
  }

  /** A statement wrote so many rows of the table. */
  public void noteChanges(long tableId, long rows) {
    if (rows > 0) {
      changes.computeIfAbsent(tableId, _ -> new LongAdder()).add(rows);
    }
  }

  /** Tables of which so much changed that they are to be looked at again, in order. */
  List<Long> due() {
    List<Long> due = new ArrayList<>();
    new TreeMap<>(changes)
        .forEach((table, count) -> {
          TableStatistics known = tables.get(table);
          double rows = known == null ? 0 : known.rows();
          if (count.sum() > CHANGES_MIN + CHANGES_SHARE * rows) {
            due.add(table);
          }
        });
    return due;
  }

  /** The table is gone, cannot be looked at, or another node has looked at it. */
  public void forget(long tableId) {
    changes.remove(tableId);
  }
}
