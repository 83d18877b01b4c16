package io.massifdb.sqlfrontend.system;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.expression.extension.Extension;
import io.massifdb.sqlfrontend.dependency.DependencyGraph;
import io.massifdb.sqlfrontend.dependency.Referenced;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What the system tables and the catalog functions have computed for one database of one catalog
/// snapshot. The snapshot keeps it, and all sessions that see the snapshot share it.
///
/// Entries exist only for objects of the database, so no client can make it outgrow the catalog.
/// Thread-safe: threads that race may each compute an entry, and none waits for another.
final class DatabaseCache {
  private record Part(SystemTable table, long object) {}

  private final DatabaseView database;
  private final ConcurrentMap<Part, IndexedRows> rows = new ConcurrentHashMap<>();
  private final ConcurrentMap<Long, RelationView> relations = new ConcurrentHashMap<>();
  private volatile @Nullable Set<Extension> extensionsInUse;

  private DatabaseCache(DatabaseView database) {
    this.database = database;
  }

  static DatabaseCache of(CatalogSnapshot catalog, long databaseId) {
    return catalog.derived(
        DatabaseCache.class,
        databaseId,
        plain -> new DatabaseCache(new DatabaseView(plain, databaseId)));
  }

  /// The database without a session, so that nothing of one session gets into the cache.
  DatabaseView database() {
    return database;
  }

  /// @param object as for [RowSet]
  IndexedRows rows(SystemTable table, long object, Supplier<IndexedRows> build) {
    return kept(rows, new Part(table, object), build);
  }

  /// Null unless somebody has read the whole table.
  @Nullable IndexedRows wholeIfBuilt(SystemTable table) {
    return rows.get(new Part(table, RowSet.EVERYTHING));
  }

  RelationView relation(long oid, Supplier<RelationView> build) {
    return kept(relations, oid, build);
  }

  /// The extensions that tables and views depend on.
  Set<Extension> extensionsInUse() {
    Set<Extension> used = extensionsInUse;
    if (used == null) {
      used = EnumSet.noneOf(Extension.class);
      for (Referenced it :
          new DependencyGraph(database.catalog()).referencedBy(database.tables())) {
        Optional.ofNullable(it.extension()).ifPresent(used::add);
      }
      extensionsInUse = used;
    }
    return Collections.unmodifiableSet(used);
  }

  private static <K, V> V kept(ConcurrentMap<K, V> map, K key, Supplier<V> build) {
    V value = map.get(key);
    if (value == null) {
      value = build.get();
      map.put(key, value);
    }
    return value;
  }
}
