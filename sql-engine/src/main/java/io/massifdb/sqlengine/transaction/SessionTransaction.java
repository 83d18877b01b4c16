package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lock.LockOwner;
import io.massifdb.ddl.prepared.PreparedEntry;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.access.RowMoves;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.state.notification.NotificationRequests;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A session's transaction as SQL sees it. This class has no state of its own. It builds the parts
/// that own the state, and takes the steps that concern all of them: commit, rollback, restart and
/// failure. A class that takes no such step should be given only the parts that it uses.
///
/// Confined to the session's thread.
public final class SessionTransaction {
  private final TransactionCoordinator coordinator;
  private final SessionSettings settings;
  private final ShownTransaction shown;
  private final SessionAudit audit = new SessionAudit();
  private final StatementAnchors anchors = new StatementAnchors();
  private final Nesting nesting = new Nesting();
  private final DeferredWork deferred;
  private final KvTransaction kv;
  private final Characteristics characteristics;
  private final BlockStatus status;
  private final TransactionSchema schema;
  private final TransactionLocks locks;
  private final SessionCopyLocks copyLocks;
  private final Savepoints savepoints;

  /// The DDL of a committed transaction; null and an empty list if it had none.
  public record Committed(@Nullable CatalogCommit ddl, List<SchemaWork> work) {}

  /// Each part knows only those that are built before it.
  public SessionTransaction(
      TransactionCoordinator coordinator,
      CatalogStore store,
      SessionSettings settings,
      ShownTransaction shown) {
    this.coordinator = coordinator;
    this.settings = settings;
    this.shown = shown;
    deferred =
        new DeferredWork(
            new DeferredReferences(this::ruleOutMissedChildren),
            new RowMoves(),
            new NotificationRequests());
    kv = new KvTransaction(this::beginInPresent, shown.watcher(), settings, nesting);
    characteristics = new Characteristics(kv, settings);
    status = new BlockStatus(characteristics, nesting);
    var client = new SessionLockClient(store, kv, shown);
    schema =
        new TransactionSchema(store, kv, characteristics, status, nesting, deferred, client, shown);
    locks = new TransactionLocks(store, kv, characteristics, status, schema, client, shown);
    copyLocks = new SessionCopyLocks(kv, schema, locks);
    savepoints =
        new Savepoints(
            status,
            List.of(
                kv::mark,
                schema::mark,
                locks::mark,
                () -> deferred.restorer()::run,
                this::markAudit,
                characteristics::mark));
  }

  private Transaction beginInPresent() {
    CatalogLease held = schema.heldLease();
    Transaction begun =
        coordinator.begin(
            characteristics.isolation(), characteristics.isReadOnly() && !schema.isChanged());
    begun.limitTo(() -> locks.limit(held));
    if (status.isExplicit()) {
      begun.beginPatiently();
    }
    begun.useCopies(copyLocks);
    return begun;
  }

  private void ruleOutMissedChildren(KeyEvents keys) {
    MissedChildren.ruleOut(keys, schema.catalog(), kv.open());
  }

  private Savepoints.Mark markAudit() {
    int audited = audit.mark();
    return () -> audit.rolledBackTo(audited);
  }

  // ---- the parts

  public BlockStatus status() {
    return status;
  }

  public Characteristics characteristics() {
    return characteristics;
  }

  public KvTransaction kv() {
    return kv;
  }

  public TransactionSchema schema() {
    return schema;
  }

  public TransactionLocks locks() {
    return locks;
  }

  public Savepoints savepoints() {
    return savepoints;
  }

  public DeferredWork deferred() {
    return deferred;
  }

  public Nesting nesting() {
    return nesting;
  }

  public StatementAnchors anchors() {
    return anchors;
  }

  public SessionAudit audit() {
    return audit;
  }

  public ShownTransaction shown() {
    return shown;
  }

  // ---- steps of all parts

  /// Makes the whole transaction read rows and catalog as of a past time, and makes it read-only.
  /// Allowed only before it has read anything.
  public void readPast(AsOf clause, LongUnaryOperator chosen) {
    if (status.isImplicit() && kv.readsAsOf(clause)) {
      return; // the same statement was already described
    }
    if (kv.hasBegun() || schema.hasLease()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "AS OF SYSTEM TIME must be set before any query of the transaction",
          null,
          "Use BEGIN AS OF SYSTEM TIME.");
    }
    kv.readPast(() -> coordinator.beginAsOf(chosen), clause);
    characteristics.makeReadOnly();
  }

  /// Reads as under AS OF SYSTEM TIME, at another transaction's snapshot. Allowed only while
  /// [TransactionSchema#isUntouched].
  void readImported(Supplier<Transaction> begin) {
    kv.readPast(begin, null);
    characteristics.makeReadOnly();
    kv.open();
    status.markSeenByClient(); // a silent retry might no longer find the exporter
  }

  /// Commits, and leaves the status idle even on failure. Returns the DDL work that remains.
  public Committed commit() {
    try {
      locks.beforeCommit();
      if (schema.isChanged()) {
        schema.beforeCommit();
        copyLocks.beforeDdlCommit();
      }
      Committed committed = new Committed(schema.write(), schema.work());
      kv.commit();
      if (committed.ddl() != null) {
        locks.retain(); // until the change is published
      }
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        end(true);
      }
      return committed;
    } catch (CommitAmbiguousException e) {
      audit.commitIsAmbiguous();
      locks.abandon();
      throw e;
    } finally {
      if (!status.isIdle()) {
        rollback();
      }
    }
  }

  /// Prepares, and leaves the status idle even on failure. For the session's own state that counts
  /// as a commit, as in PostgreSQL.
  ///
  /// @param listing lists the transaction with its locks
  public void prepare(BiFunction<TransactionToken, List<PreparedEntry.Held>, KeyValue> listing) {
    LockOwner owner = locks.owner();
    try {
      Transaction open = kv.open();
      locks.beforeCommit();
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        open.prepare(token -> {
          KeyValue listed = listing.apply(token, owner.toPrepare());
          owner.handOver(token.id());
          return listed;
        });
        owner.leaveToPrepared();
        audit.commitIsAmbiguous();
        end(true);
      }
    } catch (CommitAmbiguousException e) {
      owner.leaveToPrepared();
      audit.commitIsAmbiguous();
      throw e;
    } finally {
      if (!status.isIdle()) {
        rollback();
      }
    }
  }

  public void rollback() {
    kv.rollback();
    end(false);
  }

  public boolean canRestart() {
    return !status.isSeenByClient() && !kv.isExported() && !schema.isChanged();
  }

  /// Discards the attempt and returns to before the first statement: the same block, with a new
  /// begin timestamp.
  public void restart() {
    kv.rollback();
    audit.transactionEnded(false);
    forgetAttempt();
  }

  /// Ends an internal implicit transaction that only read the catalog. No listener learns of it.
  public void endLookup() {
    status.end();
    rollback();
  }

  /// Like [#endLookup], but a statement that waited for its locks while being prepared keeps them
  /// for its run.
  public void endPreparation() {
    locks.keepQueuedDuring(this::endLookup);
  }

  /// Handles a failed statement: rolls back an implicit transaction, or marks a block as failed.
  public void fail() {
    if (status.isImplicit()) {
      rollback();
    } else if (!status.failBlock()) {
      locks.releaseUnused();
    } else if (savepoints.isEmpty()) {
      kv.rollback();
      locks.releaseAll();
    } else {
      savepoints.unlockSinceNewest();
    }
  }

  /// Rolls back the KV transaction after a failure if no savepoint can rescue it, so that others
  /// need not wait for its row locks.
  public void releaseRows() {
    if (savepoints.isEmpty()) {
      kv.rollback();
    }
  }

  private void end(boolean committed) {
    if (committed && nesting.isNested()) {
      nesting.neverRepeat();
    }
    status.announceEnd(committed);
    audit.transactionEnded(committed);
    forgetAttempt();
    status.end();
    characteristics.end();
    kv.end();
    settings.transactionEnded(committed);
  }

  public SessionSettings settings() {
    return settings;
  }

  private void forgetAttempt() {
    kv.forgetAttempt();
    shown.ended();
    locks.releaseAll();
    schema.forgetAttempt();
    savepoints.forgetAttempt();
    deferred.forgetAttempt();
    status.forgetAttempt();
  }
}
