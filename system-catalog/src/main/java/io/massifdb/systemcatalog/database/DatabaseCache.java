package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.Extension;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.Referenced;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Caches the results of [DatabaseView] for one database of one catalog snapshot. The snapshot
/// keeps it, and all sessions that see the snapshot share it.
///
/// Entries exist only for objects of the database, so no client can make it outgrow the catalog.
/// Thread-safe: threads that race may each compute an entry, and none waits for another.
final class DatabaseCache {

  private final DatabaseView database;
  private final ConcurrentMap<Long, RelationView> relations = new ConcurrentHashMap<>();
  private final ConcurrentMap<Long, ViewSources> sources = new ConcurrentHashMap<>();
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

  RelationView relation(long oid, Supplier<RelationView> build) {
    RelationView view = relations.get(oid);
    if (view == null) {
      view = build.get();
      relations.put(oid, view);
    }
    return view;
  }

  ViewSources sources(TableDescriptor view) {
    ViewSources found = sources.get(view.id());
    if (found == null) {
      found = ViewSources.of(view, database.catalog());
      sources.put(view.id(), found);
    }
    return found;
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
}
