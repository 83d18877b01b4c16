package io.massifdb.sqlengine.state.statistics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Counts the rows that a session's transaction writes, and tells the [StatisticsStore] at its end.
/// It reports a large load at once too, because the transaction's next statement may read it.
/// Confined to the session's thread.
public final class WrittenRows {
  private static final long REPORTED_MIN = 250;

  /// The maximum number of entries kept for the next transaction, which usually writes the same
  /// tables.
  private static final int KEPT_MAX = 64;

  private final StatisticsStore store;
  private final Map<Long, OfTable> tables = new HashMap<>();
  private final List<OfTable> written = new ArrayList<>();

  private static final class OfTable {
    final long id;
    long changed;
    long added;

    /// The part of [#added] that the store knows as uncommitted.
    long reported;

    OfTable(long id) {
      this.id = id;
    }
  }

  public WrittenRows(StatisticsStore store) {
    this.store = store;
  }

  /// @param added by how many rows the table grows; negative for a delete
  public void add(long tableId, long changed, long added) {
    if (changed == 0) {
      return;
    }
    OfTable table = tables.computeIfAbsent(tableId, OfTable::new);
    if (table.changed == 0) {
      written.add(table);
    }
    table.changed += changed;
    table.added += added;
    if (table.added - table.reported >= REPORTED_MIN) {
      store.count(tableId, 0, 0, table.added - table.reported);
      table.reported = table.added;
    }
  }

  public void transactionEnded(boolean committed) {
    for (int i = 0; i < written.size(); i++) {
      OfTable table = written.get(i);
      store.count(
          table.id, committed ? table.changed : 0, committed ? table.added : 0, -table.reported);
      table.changed = 0;
      table.added = 0;
      table.reported = 0;
    }
    written.clear();
    if (tables.size() > KEPT_MAX) {
      tables.clear();
    }
  }
}
