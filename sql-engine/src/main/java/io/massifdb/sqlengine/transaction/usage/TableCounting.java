package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.usage.CounterRegistry.Place;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import org.jspecify.annotations.Nullable;

/// Counts what plans read and write, for the table or index and for its database.
final class TableCounting implements TableUsage {
  private static final int RECENT = 32;

  /// Receives the number of changed rows, and the table's net growth in rows.
  interface Writes {
    void add(long tableId, long changed, long added);
  }

  private final Writes writes;
  private final CounterRegistry registry;
  private final CatalogStore catalog;
  private final @Nullable OfSession session;
  private final Counts ofBlock = new Counts();

  /// A session's cache of recent lookups, indexed by a hash of table and index; null if threads
  /// share this object.
  private final @Nullable Place @Nullable [] recent;

  record OfSession(BlockStatus status, CatalogView catalogView) {}

  /// @param session the session whose thread uses this object; null makes it thread-safe
  TableCounting(
      CounterRegistry registry, CatalogStore catalog, @Nullable OfSession session, Writes writes) {
    this.writes = writes;
    this.registry = registry;
    this.catalog = catalog;
    this.session = session;
    this.recent = session == null ? null : new @Nullable Place[RECENT];
  }

  /// Returns the counts of the open transaction block. The caller clears them at its end.
  Counts ofBlock() {
    return ofBlock;
  }

  @Override
  public void read(long tableId, int indexId, long scans, long entries) {
    Place place = place(tableId, indexId);
    if (place != null) {
      add(place.counters(), Counter.SCANS, scans);
      add(place.counters(), Counter.READ, entries);
      add(place.counters(), Counter.FETCHED, place.holdsRows() ? entries : 0);
    }
  }

  @Override
  public void fetched(long tableId, int indexId, long rows) {
    Place place = place(tableId, indexId);
    if (place != null) {
      add(place.counters(), Counter.FETCHED, rows);
    }
  }

  @Override
  public void written(long tableId, Change change, long rows) {
    Counters table = table(tableId);
    if (table != null) {
      Counter counter =
          switch (change) {
            case INSERT -> Counter.INSERTED;
            case UPDATE -> Counter.UPDATED;
            case DELETE -> Counter.DELETED;
          };
      add(table, counter, rows);
      table.add(Counter.MODIFIED_SINCE_ANALYSIS, rows);
      writes.add(
          tableId,
          rows,
          switch (change) {
            case INSERT -> rows;
            case UPDATE -> 0;
            case DELETE -> -rows;
          });
    }
  }

  /// Null when there is no such table.
  @Nullable Counters table(long tableId) {
    Place place = place(tableId, WHOLE_TABLE);
    return place == null ? null : place.counters();
  }

  private @Nullable Place place(long tableId, int indexId) {
    if (recent == null) {
      return lookUp(tableId, indexId);
    }
    int slot = (int) (tableId * 3 + indexId) & (RECENT - 1);
    Place place = recent[slot];
    if (place == null || !registry.isCurrent(place, tableId, indexId)) {
      place = lookUp(tableId, indexId);
      recent[slot] = place;
    }
    return place;
  }

  private @Nullable Place lookUp(long tableId, int indexId) {
    Place place = registry.find(tableId, indexId);
    if (place == null) {
      place = registry.add(tableId, indexId, catalog.latest());
    }
    if (place == null && session != null && session.catalogView().hasOwnSchemaChanges()) {
      place = registry.add(tableId, indexId, session.catalogView().catalog());
    }
    return place;
  }

  private void add(Counters relation, Counter counter, long amount) {
    if (amount == 0) {
      return;
    }
    relation.add(counter, amount);
    if (relation.database != null && counter != Counter.SCANS) {
      relation.database.add(counter, amount);
    }
    if (session != null && session.status().inBlock()) {
      ofBlock.add(relation.oid, counter, amount);
    }
  }
}
