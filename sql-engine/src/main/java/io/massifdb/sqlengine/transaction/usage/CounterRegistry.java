package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.execution.usage.TableUsage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The [Counters] of this node by oid. An index keeps its oid, and so its counts, when TRUNCATE or
/// REINDEX gives it a new id. Thread-safe.
final class CounterRegistry {
  /// An object that is missing from the catalog may belong to a transaction that has not committed
  /// yet.
  private static final int SWEEPS_BEFORE_REMOVAL = 10;

  private final Map<Long, Counters> databases = new ConcurrentHashMap<>();
  private final Map<Long, Counters> relations = new ConcurrentHashMap<>();

  private final AtomicInteger sweeps = new AtomicInteger();

  /// By table id and index id, as plans name them.
  private final Map<Long, Place> places = new ConcurrentHashMap<>();

  /// @param holdsRows whether it is a primary index, where reading an entry fetches the row
  /// @param sweeps the sweep count when it was created
  record Place(Counters counters, int indexId, boolean holdsRows, int sweeps) {}

  /// Whether [#find] may be skipped for a place that the caller has kept.
  boolean isCurrent(Place place, long tableId, int indexId) {
    return place.sweeps == sweeps.get()
        && place.counters.tableId == tableId
        && place.indexId == indexId;
  }

  Counters database(long id) {
    return databases.computeIfAbsent(id, _ -> new Counters(id, id, null));
  }

  /// Returns null until [#add] has been called for the index.
  @Nullable Place find(long tableId, int indexId) {
    return places.get(key(tableId, indexId));
  }

  /// Returns null if the catalog does not have the table or index.
  @Nullable Place add(long tableId, int indexId, CatalogSnapshot catalog) {
    TableDescriptor table = catalog.table(tableId).orElse(null);
    if (table == null) {
      return null;
    }
    boolean primary = indexId == table.primary().id();
    Long oid =
        indexId == TableUsage.WHOLE_TABLE || (primary && table.hasImplicitKey())
            ? (Long) tableId
            : table.findIndex(indexId).map(IndexDescriptor::oid).orElse(null);
    if (oid == null) {
      return null;
    }
    Counters database = database(table.databaseId());
    Place place =
        new Place(
            relations.computeIfAbsent(oid, _ -> new Counters(oid, tableId, database)),
            indexId,
            primary && !table.hasImplicitKey(),
            sweeps.get());
    places.put(key(tableId, indexId), place);
    return place;
  }

  private static long key(long tableId, int indexId) {
    return (tableId << Integer.SIZE) | Integer.toUnsignedLong(indexId);
  }

  Collection<Counters> databases() {
    return databases.values();
  }

  List<Counters> relations(long databaseId) {
    return relations.values().stream()
        .filter(it -> it.database != null && it.database.oid == databaseId)
        .toList();
  }

  void dateScans(long nowMicros) {
    relations.values().forEach(it -> it.dateScans(nowMicros));
  }

  /// Removes the counters of dropped objects. Only one thread may call this.
  void sweep(CatalogSnapshot catalog) {
    databases.values().removeIf(it -> catalog.database(it.oid).isEmpty() && isGivenUp(it));
    relations.values().removeIf(it -> !exists(it, catalog) && isGivenUp(it));
    places.clear();
    sweeps.incrementAndGet();
  }

  private static boolean isGivenUp(Counters counters) {
    return counters.quietSweeps() >= SWEEPS_BEFORE_REMOVAL;
  }

  private static boolean exists(Counters relation, CatalogSnapshot catalog) {
    return catalog
        .table(relation.tableId)
        .filter(table ->
            relation.oid == table.id()
                || table.allIndexes().stream().anyMatch(index -> index.oid() == relation.oid))
        .isPresent();
  }
}
