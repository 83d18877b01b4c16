package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.NodeLease;
import io.massifdb.ddl.lock.LockClient;
import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockOwner;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.ddl.store.CatalogStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A session's weak lock on its database, from its first use of the catalog until it ends. Who
/// holds that lock exclusively knows that no other session has a snapshot of the database, or can
/// get one.
///
/// The lock has an owner of its own, so it outlives transactions and does not show in `pg_locks`.
public final class DatabasePresence implements AutoCloseable {
  private final CatalogStore store;
  private final LockOwner owner;
  private long databaseId;

  /// A lock ends with the node's lease under which it was taken.
  private @Nullable NodeLease heldUnder;

  DatabasePresence(CatalogStore store, LockClient client) {
    this.store = store;
    this.owner = store.locks().ownerFor(client);
  }

  /// A lease on the catalog that was taken with the weak lock in hand.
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

  /// False if the database has another session. Else new ones wait until [#admitOthers].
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
