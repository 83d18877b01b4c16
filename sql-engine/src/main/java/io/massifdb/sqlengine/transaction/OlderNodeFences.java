package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.TableFence;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Mirrors a transaction's table locks as the catalog fences that nodes before format version 9
/// respect.
final class OlderNodeFences {
  private final CatalogStore store;
  private final SessionTransaction transaction;
  private volatile List<TableFence> fences = List.of();

  OlderNodeFences(CatalogStore store, SessionTransaction transaction) {
    this.store = store;
    this.transaction = transaction;
  }

  void mirror(List<LockRequest> locks, CatalogLease lease, boolean waits) {
    Set<Long> used = new TreeSet<>();
    Set<Long> fenced = new TreeSet<>();
    for (LockRequest lock : locks) {
      if (lock.name().kind() == LockName.Kind.OBJECT
          && lease.snapshot().table(lock.name().id()).filter(it -> !it.isView()).isPresent()) {
        (lock.mode().isStrong() ? fenced : used).add(lock.name().id());
      }
    }
    fences.forEach(it -> fenced.removeAll(it.tables()));
    if (!fenced.isEmpty()) {
      transaction.shown().fences(fenced);
      List<TableFence> all = new ArrayList<>(fences);
      all.add(store.fence(fenced, lease, () -> check(waits)));
      fences = all;
    }
    store.touch(lease, used, () -> check(waits));
  }

  private void check(boolean waits) {
    transaction.locks().client().checkCancelled();
    long limit = transaction.lockTimeout().toNanos();
    if (!waits || (limit > 0 && transaction.waits().tableWaitNanos() >= limit)) {
      throw new SqlException(
          SqlState.LOCK_NOT_AVAILABLE,
          waits ? "canceling statement due to lock timeout" : "could not obtain lock on relation");
    }
  }

  /// Returns the timestamp before which the transaction must commit.
  Timestamp deadline() {
    return fences.isEmpty()
        ? Timestamp.MAX
        : Collections.min(Each.map(fences, TableFence::deadline));
  }

  /// The caller becomes responsible for the fences.
  List<TableFence> handOver() {
    List<TableFence> all = fences;
    fences = List.of();
    return all;
  }

  void release() {
    if (!fences.isEmpty()) {
      handOver().forEach(store::release);
    }
  }
}
