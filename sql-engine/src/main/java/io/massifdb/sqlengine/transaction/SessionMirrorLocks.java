package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.txnlayer.mirror.MirrorLocks;
import io.massifdb.txnlayer.mirror.MirroredIndex;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Takes the locks of a session's commit on the mirrors of tables (R14). Writers share a strong
/// mode, and a pin is the weak mode that conflicts with it.
final class SessionMirrorLocks implements MirrorLocks {
  private final KvTransaction kv;
  private final TransactionSchema schema;
  private final TransactionLocks locks;

  SessionMirrorLocks(KvTransaction kv, TransactionSchema schema, TransactionLocks locks) {
    this.kv = kv;
    this.schema = schema;
    this.locks = locks;
  }

  @Override
  public void revoke(Set<Long> tableIds) {
    var _ =
        lock(tableIds.stream().map(id -> LockName.mirrors(id).in(LockMode.SHARE)).toList(), true);
  }

  @Override
  public boolean pin(long tableId) {
    return lock(List.of(LockName.mirrors(tableId).in(LockMode.ROW_EXCLUSIVE)), false);
  }

  private boolean lock(List<LockRequest> requests, boolean waits) {
    return locks.lockUnchecked(requests, waits);
  }

  /// Has the commit revoke the mirrors of the tables from which its DDL takes `local_reads`.
  void beforeDdlCommit() {
    CatalogSnapshot before = Objects.requireNonNull(schema.catalogBefore());
    for (DescriptorChange change : schema.catalog().changesSince(before)) {
      if (change.before() instanceof TableDescriptor old
          && old.readsLocally()
          && change.after() instanceof TableDescriptor table
          && !table.readsLocally()) {
        kv.open()
            .mirrors()
            .retire(new MirroredIndex(old.id(), old.storageId().span(old.primary().id())));
      }
    }
  }
}
