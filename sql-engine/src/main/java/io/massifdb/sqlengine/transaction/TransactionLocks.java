package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.state.plancache.PlanLocks;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.StatementRetryException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Takes the locks of a session's statements, and makes sure that each statement runs under a
/// catalog that fits what it has locked. Confined to the session's thread.
public final class TransactionLocks {
  private final CatalogStore store;
  private final KvTransaction kv;
  private final Characteristics characteristics;
  private final BlockStatus status;
  private final TransactionSchema schema;
  private final SessionLockClient client;
  private final ShownTransaction shown;
  private final LockOwner owner;

  /// The number of locks that currently outlive their transaction.
  private int retained;

  /// The number of locks that pass to the transaction's next attempt, if the present one fails.
  private int carried;

  /// The lease under which the first of the carried locks were taken, and with which they are lost.
  private @Nullable CatalogLease carriedUnder;

  TransactionLocks(
      CatalogStore store,
      KvTransaction kv,
      Characteristics characteristics,
      BlockStatus status,
      TransactionSchema schema,
      SessionLockClient client,
      ShownTransaction shown) {
    this.store = store;
    this.kv = kv;
    this.characteristics = characteristics;
    this.status = status;
    this.schema = schema;
    this.client = client;
    this.shown = shown;
    this.owner = client.owner();
  }

  public SessionLockClient client() {
    return client;
  }

  public LockOwner owner() {
    return owner;
  }

  /// Takes the locks of a plan. False if the catalog has moved, so that it must be planned again.
  public boolean admit(PlannedStatement plan) {
    return admit(locksOf(plan), true);
  }

  public boolean admit(List<LockRequest> locks, boolean waits) {
    return take(locks, waits, !schema.isInDdl());
  }

  /// Like [#admit], for locks that the client asks for by name.
  public boolean admitExplicit(List<LockRequest> locks, boolean waits) {
    if (!admit(locks, waits)) {
      return false;
    }
    shown.uses(locks);

    return true;
  }

  /// Takes the locks of a plan that cannot be replanned. Fails with 40001 if it is outdated.
  public void require(PlannedStatement plan) {
    require(locksOf(plan));
    shown.uses(plan.locks().tables());
  }

  public void require(List<LockRequest> locks) {
    var _ = take(locks, true, false);
  }

  /// Takes locks for the running DDL statement, which runs again if the catalog has changed
  /// meanwhile.
  public void lockForDdl(List<LockRequest> locks) {
    int mark = owner.mark();
    require(locks);
    schema.lockedForDdl(owner.since(mark));
    kv.ifBegun(open -> open.checks().replaceChecksByGuards());
  }

  /// Tells the node's locks about a commit of DDL that creates these objects.
  public void reserve(SortedSet<Long> created) {
    owner.reserve(created, schema.usableLease());
  }

  /// Takes locks without waiting or checking the catalog. Returns false if one is not free.
  public boolean tryToLock(List<LockRequest> locks) {
    return lockUnchecked(locks, false);
  }

  boolean lockUnchecked(List<LockRequest> locks, boolean waits) {
    return owner.lock(locks, schema.usableLease(), waits) == null;
  }

  /// Takes locks for a statement that is already running. This may move the transaction to a newer
  /// catalog.
  public void takeInStatement(List<LockRequest> locks) {
    takeInStatement(locks, true);
  }

  private void takeInStatement(List<LockRequest> locks, boolean waits) {
    CatalogSnapshot before = schema.committed();
    if (!admit(locks, waits)) {
      schema.movedInStatement(before);
      takeInStatement(locks, waits);
    }
    shown.uses(locks);
  }

  /// Locks the parent of a foreign key for a check that is due, and the partitions down to these.
  /// Returns false if the transaction has moved to a newer catalog, which may route keys otherwise.
  public boolean lockReferenced(long tableId, Collection<Long> partitions, boolean waits) {
    long version = schema.committed().version();
    CatalogSnapshot catalog = schema.catalog();
    Set<Long> tables = new LinkedHashSet<>(List.of(tableId));
    for (long partition : partitions) {
      catalog.table(partition).stream()
          .flatMap(it -> PartitionTree.lineage(catalog, it).reversed().stream())
          .map(TableDescriptor::id)
          .dropWhile(id -> id != tableId)
          .forEach(tables::add);
    }
    takeInStatement(
        withPartitionLists(Each.map(tables, id -> LockName.object(id).in(LockMode.ROW_SHARE))),
        waits);
    return version == schema.committed().version();
  }

  /// Adds the locks that [#locksOf] would, for tables that a statement reaches only as it runs.
  public List<LockRequest> withPartitionLists(List<LockRequest> tables) {
    if (characteristics.isolation() == IsolationLevel.READ_COMMITTED
        || characteristics.isReadOnly()) {
      return tables;
    }
    List<LockRequest> locks = new ArrayList<>(tables);
    for (LockRequest lock : tables) {
      long id = lock.name().id();
      if (schema.catalog().table(id).filter(TableDescriptor::isPartitioned).isPresent()) {
        locks.add(PlanLocks.listOf(id));
      }
    }
    return locks;
  }

  /// Waits until the lock is free, and does not keep it.
  public void await(LockRequest lock) {
    int mark = owner.mark();
    var _ = acquire(List.of(lock), true);
    owner.releaseTo(mark);
  }

  /// Whether a plan made for a locked partition under an older catalog is still valid under the
  /// transaction's catalog.
  public boolean isUnchangedSince(CatalogSnapshot planned, LockRequest lock) {
    return new CatalogGap(
            planned, schema.catalog(), _ -> Long.MAX_VALUE, id -> id != lock.name().id(), false)
        .permits(lock);
  }

  /// Blocks DETACH CONCURRENTLY of a leaf whose rows the transaction refers to. Returns false if
  /// the leaf is already detached.
  public boolean keepAttached(long leafId, long tableId) {
    var _ = acquire(List.of(LockName.partitions(leafId).in(LockMode.ACCESS_SHARE)), true);
    Predicate<CatalogSnapshot> hasIt =
        catalog ->
            catalog
                .table(leafId)
                .filter(leaf ->
                    Each.any(PartitionTree.lineage(catalog, leaf), it -> it.id() == tableId))
                .isPresent();
    // The transaction may have attached the leaf itself.
    return hasIt.test(schema.catalog())
        && (hasIt.test(store.latest()) || !hasIt.test(schema.committed()));
  }

  /// Locks a sequence for `nextval` or `setval`, and returns its newest definition, since its
  /// values do not belong to a snapshot.
  public SequenceDescriptor lockSequence(SequenceDescriptor seen) {
    LockRequest lock = LockName.object(seen.id()).in(LockMode.ROW_EXCLUSIVE);
    if (!owner.holds(lock)) {
      var _ = acquire(List.of(lock), true);
    }
    CatalogSnapshot committed = schema.committed();
    CatalogSnapshot newest = store.latest();
    if (newest.version() == committed.version()
        || !seen.equals(committed.relation(seen.id()).orElse(null))) {
      return seen;
    }
    return (SequenceDescriptor)
        newest
            .relation(seen.id())
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_TABLE, "relation \"" + seen.name() + "\" does not exist"));
  }

  /// A transaction with a single snapshot also locks the partition lists, or it would miss
  /// conflicts in a partition that is attached meanwhile.
  private List<LockRequest> locksOf(PlannedStatement plan) {
    boolean validates =
        characteristics.isolation() != IsolationLevel.READ_COMMITTED
            && !characteristics.isReadOnly()
            && (!plan.readOnly() || status.inBlock());
    return validates ? plan.locks().withPartitionLists() : plan.locks().tables();
  }

  private boolean take(List<LockRequest> asked, boolean waits, boolean mayMove) {
    requireNotEvicted();
    List<LockRequest> locks =
        kv.readsPast() ? Each.filter(asked, it -> it.mode().isStrong()) : asked;
    if (locks.isEmpty() || holdsAll(locks)) {
      return true;
    }
    int mark = owner.mark();
    CatalogLease lease = acquire(locks, waits);
    try {
      return fitsCatalog(lease, mark, mayMove);
    } catch (StatementRetryException e) {
      // The statement is retried under the old catalog, and would assume that a held lock was
      // already checked.
      owner.releaseTo(mark);
      throw e;
    }
  }

  /// Checks the locks taken since the mark against the newest catalog. Returns false if the
  /// transaction moved to that catalog.
  private boolean fitsCatalog(CatalogLease lease, int mark, boolean mayMove) {
    try {
      CatalogSnapshot newest = store.latest();
      if (newest.version() == lease.snapshot().version()
          || kv.readsPast()
          || owner.mark() == mark) {
        return true;
      }
      if (mayMove && schema.canMoveWithoutRefresh() && schema.tryToMove()) {
        return false;
      }
      CatalogGap gap =
          new CatalogGap(
              lease.snapshot(),
              newest,
              store.locks()::settledVersion,
              id -> owner.namesBefore(mark).contains(LockName.object(id)),
              characteristics.isolation() == IsolationLevel.REPEATABLE_READ
                  || (characteristics.isolation() == IsolationLevel.SERIALIZABLE
                      && characteristics.isReadOnly()));
      for (LockRequest lock : owner.since(mark)) {
        if (!gap.permits(lock)) {
          throw new StaleCatalogException(
              "a table was changed by another transaction", lock.name().id());
        }
      }
      return true;
    } catch (StaleCatalogException e) {
      if (mayMove && schema.tryToMove()) {
        return false;
      }
      throw e;
    }
  }

  private boolean holdsAll(List<LockRequest> locks) {
    for (int i = 0; i < locks.size(); i++) {
      if (!owner.holds(locks.get(i))) {
        return false;
      }
    }
    return true;
  }

  private CatalogLease acquire(List<LockRequest> locks, boolean waits) {
    CatalogLease lease = schema.usableLease();
    long queued = owner.queuedInAll();
    LockRequest refused = owner.lock(locks, lease, waits);
    if (refused != null) {
      throw new SqlException(
          SqlState.LOCK_NOT_AVAILABLE,
          "could not obtain lock on relation"
              + schema
                  .catalog()
                  .relation(refused.name().id())
                  .map(it -> " \"" + it.name() + "\"")
                  .orElse(""));
    }
    if (owner.queuedInAll() > queued) {
      shown.uses(locks);
      kv.endReadAhead();
    }
    return lease;
  }

  /// A statement or commit at an old snapshot needs no timestamp, so it would not notice that its
  /// locks have passed to others. A read of the past relies on no lock.
  private void requireNotEvicted() {
    if (schema.hasLease() && !kv.readsPast()) {
      store.requireNotEvicted(schema.heldLease());
    }
    if (carriedUnder != null) {
      store.requireNotEvicted(carriedUnder);
      store.requireUsable(carriedUnder);
    }
  }

  Timestamp limit(CatalogLease lease) {
    Timestamp own = Timestamp.min(lease.expiry(), owner.limit());
    CatalogLease earlier = carriedUnder;
    return earlier == null ? own : Timestamp.min(own, earlier.expiry());
  }

  void beforeCommit() {
    if (owner.hasQueuedLocks() || kv.hasWritten()) {
      requireNotEvicted();
    }
    if (owner.hasQueuedLocks()) {
      // Even a transaction that has written nothing must fail if it has lost its locks.
      var _ = schema.usableLease();
    }
    if ((owner.hasQueuedLocks() || owner.limit().isBefore(Timestamp.MAX))
        && kv.hasWritten()
        && !schema.isChanged()) {
      // This puts the commit timestamp above the snapshots of the statements that wait for its
      // locks.
      kv.open().reads().catchUp();
    }
  }

  /// Keeps the locks beyond the transaction's end, until [#releaseRetained].
  void retain() {
    retained = owner.mark();
  }

  /// Releases the retained locks that are not wanted any more.
  public void releaseRetained(Predicate<LockRequest> unwanted) {
    owner.release(Each.filter(owner.since(0), unwanted));
    retain();
  }

  /// Runs the end of a transaction. If it had to wait for a lock, its locks pass to the next one.
  void keepQueuedDuring(Runnable end) {
    if (owner.hasQueuedLocks()) {
      retain();
    }
    try {
      end.run();
    } finally {
      retained = 0;
    }
  }

  /// Keeps the locks when the attempt ends, until [#stopCarrying].
  void carry() {
    carried = owner.mark();
    if (carried > 0 && carriedUnder == null) {
      carriedUnder = schema.heldLease();
    }
  }

  void stopCarrying() {
    carried = 0;
    carriedUnder = null;
  }

  /// Releases the locks of a statement that the client prepared but did not run.
  public void releaseUnused() {
    if (status.isIdle()) {
      releaseTo(0);
    }
  }

  Savepoints.Mark mark() {
    int held = owner.mark();
    return new Savepoints.Mark() {
      @Override
      public void rollBack() {
        releaseTo(held);
      }

      @Override
      public void unlock() {
        releaseTo(held);
      }
    };
  }

  private void releaseTo(int mark) {
    owner.releaseTo(Math.max(mark, Math.max(retained, carried)));
  }

  void releaseAll() {
    owner.unpin();
    releaseTo(0);
  }

  /// After an ambiguous commit, leaves the lease and the locks in place until the transaction can
  /// no longer commit.
  void abandon() {
    CatalogLease lease = schema.heldLease();
    lease.abandon();
    owner.abandon(lease.expiry());
  }
}
