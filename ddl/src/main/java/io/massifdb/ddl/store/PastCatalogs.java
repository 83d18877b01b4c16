package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Caches the last past catalog versions that were read for `AS OF SYSTEM TIME`. A version never
/// changes. Thread-safe.
final class PastCatalogs {
  /// So many versions are kept whatever their size.
  private static final int VERSIONS_MIN = 8;

  /// The history of one row leads through every version of its table, so more versions are kept
  /// while they have at most so many objects in all.
  private static final int OBJECTS_MAX = 4096;

  private final ReentrantLock lock = new ReentrantLock();
  private final SequencedMap<Long, CatalogSnapshot> versions = new LinkedHashMap<>();
  private long objects;

  @Nullable CatalogSnapshot get(long version) {
    lock.lock();
    try {
      return versions.get(version);
    } finally {
      lock.unlock();
    }
  }

  void put(CatalogSnapshot snapshot) {
    lock.lock();
    try {
      if (versions.putIfAbsent(snapshot.version(), snapshot) == null) {
        objects += objectsIn(snapshot);
      }
      while (versions.size() > VERSIONS_MIN && objects > OBJECTS_MAX) {
        objects -= objectsIn(versions.pollFirstEntry().getValue());
      }
    } finally {
      lock.unlock();
    }
  }

  private static int objectsIn(CatalogSnapshot snapshot) {
    return snapshot.databases().size()
        + snapshot.schemas().size()
        + snapshot.relations().size()
        + snapshot.roles().size();
  }
}
