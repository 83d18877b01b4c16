package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lease.NodeLease;
import io.massifdb.sqllocks.lock.LockClient;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A session's weak lock on its database, from its first use of the catalog until it ends. A
/// session that holds this lock exclusively knows that no other session has, or can take, a
/// snapshot of the database.
///
/// The lock has its own owner, so it outlives transactions and does not show in `pg_locks`.
public final class DatabasePresence implements AutoCloseable {
  private final CatalogStore store;
  private final LockOwner owner;
  private long databaseId;

  /// The node lease under which the lock was taken. The lock ends with that lease.
  private @Nullable NodeLease heldUnder;

  DatabasePresence(CatalogStore store, LockClient client) {
    this.store = store;
    this.owner = store.locks().ownerFor(client);
  }

  /// Returns a catalog lease that was acquired while holding the weak lock.
  CatalogLease acquire(long database) {
    while (true) {
      CatalogLease lease = store.acquire();
      if (database == databaseId && lease.node().equals(heldUnder)) {
        return lease;
      }
      try (lease) {
        heldUnder = null;
        databaseId = database;
        owner.releaseTo(0);
        var _ = owner.lock(List.of(request(LockMode.ACCESS_SHARE)), lease, true);
        heldUnder = lease.node();
      }
    }
  }

  /// Returns false if the database has another session. Otherwise new sessions wait until
  /// [#admitOthers].
  boolean excludeOthers(CatalogLease lease) {
    return owner.lock(List.of(request(LockMode.ACCESS_EXCLUSIVE)), lease, false) == null;
  }

  public void admitOthers() {
    owner.releaseTo(1);
  }

  private LockRequest request(LockMode mode) {
    return LockName.sessions(databaseId).in(mode);
  }

  @Override
  public void close() {
    heldUnder = null;
    owner.close();
  }
}
