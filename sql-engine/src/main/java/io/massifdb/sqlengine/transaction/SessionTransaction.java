package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.access.RowMoves;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.RepeatedCommits;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.state.notification.NotificationRequests;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.Utility.TransactionModes;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.prepared.PreparedEntry;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A session's transaction as SQL sees it. This class builds the parts that own the state, and
/// takes the steps that concern all of them: commit, rollback, undo and failure. A class that takes
/// no such step should be given only the parts that it uses.
///
/// Confined to the session's thread.
public final class SessionTransaction {
  private final TransactionCoordinator coordinator;
  private final SessionSettings settings;
  private final ShownTransaction shown;
  private final SessionAudit audit = new SessionAudit();
  private final StatementAnchors anchors = new StatementAnchors();
  private final DrawnValues drawn;
  private final Nesting nesting;
  private final DeferredWork deferred;
  private final KvTransaction kv;
  private final Characteristics characteristics;
  private final BlockStatus status;
  private final TransactionSchema schema;
  private final TransactionLocks locks;
  private final SessionMirrorLocks mirrorLocks;
  private final Savepoints savepoints;
  private boolean hadExplicitRowLocks;

  /// The DDL of a committed transaction; null and an empty list if it had none.
  public record Committed(@Nullable CatalogCommit ddl, List<SchemaWork> work) {}

  /// Each part knows only those that are built before it.
  public SessionTransaction(
      TransactionCoordinator coordinator,
      CatalogStore store,
      SessionSettings settings,
      ResultSink results,
      ShownTransaction shown) {
    drawn = new DrawnValues(results);
    nesting = new Nesting(drawn::preventRepeat);
    this.coordinator = coordinator;
    this.settings = settings;
    this.shown = shown;
    deferred =
        new DeferredWork(
            new DeferredReferences(this::ruleOutMissedChildren),
            new RowMoves(),
            new NotificationRequests());
    ShownId id =
        new ShownId(store.shownIds(), coordinator::now, () -> schema().heldLease().expiry());
    kv = new KvTransaction(this::beginInPresent, shown.watcher(), settings, nesting, id);
    characteristics = new Characteristics(kv, settings);
    status = new BlockStatus(characteristics, nesting);
    var client = new SessionLockClient(store, kv, shown);
    schema =
        new TransactionSchema(store, kv, characteristics, status, nesting, deferred, client, shown);
    locks = new TransactionLocks(store, kv, characteristics, status, schema, client, shown);
    mirrorLocks = new SessionMirrorLocks(kv, schema, locks);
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

  private Transaction beginInPresent(@Nullable Transaction restarted) {
    CatalogLease held = schema.heldLease();
    IsolationLevel level = characteristics.isolation();
    boolean readOnly = characteristics.isReadOnly() && !schema.isChanged();
    Transaction begun = restarted;
    if (begun != null && (begun.isolation() != level || begun.isReadOnly() != readOnly)) {
      begun.rollback();
      begun = null;
    }
    begun = begun == null ? coordinator.begin(level, readOnly) : begun;
    begun.limitTo(() -> locks.limit(held));
    if (status.isExplicit()) {
      begun.beginPatiently();
    }
    begun.mirrors().lockWith(mirrorLocks);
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

  public DrawnValues drawn() {
    return drawn;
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

  /// Returns `now()`, which a repeat keeps; see [BlockStatus#beganMicros].
  public long beganMicros(long statementMicros) {
    return status.beganMicros(drawn.timeAt(DrawnValues.Kind.TRANSACTION_TIME, 0, statementMicros));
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
  }

  /// Commits, and leaves the status idle even on failure. Returns the DDL work that remains.
  public Committed commit() {
    try {
      beforeEnd();
      if (schema.isChanged()) {
        schema.beforeCommit();
        mirrorLocks.beforeDdlCommit();
      }
      Committed committed = new Committed(schema.write(), schema.work());
      kv.commit();
      drawn.preventRepeat();
      dropCarried();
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
        endAttempt();
      }
    }
  }

  private void beforeEnd() {
    drawn.requireCaughtUp();
    TransactionToken first = kv.carried().replacedToken(kv.hasBegun() ? kv.open() : null);
    if (first != null) {
      new RepeatedCommits(coordinator).standFor(first, kv.open());
    }
    locks.beforeCommit();
  }

  /// Prepares, and leaves the status idle even on failure. For the session's own state that counts
  /// as a commit, as in PostgreSQL.
  ///
  /// @param listing lists the transaction with its locks
  public void prepare(BiFunction<TransactionToken, List<PreparedEntry.Held>, KeyValue> listing) {
    LockOwner owner = locks.owner();
    try {
      Transaction open = kv.open();
      beforeEnd();
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        open.prepare(token -> {
          KeyValue listed = listing.apply(token, owner.toPrepare());
          owner.handOver(token.id());
          return listed;
        });
        owner.leaveToPrepared();
        audit.commitIsAmbiguous();
        drawn.preventRepeat();
        dropCarried();
        end(true);
      }
    } catch (CommitAmbiguousException e) {
      owner.leaveToPrepared();
      audit.commitIsAmbiguous();
      throw e;
    } finally {
      if (!status.isIdle()) {
        endAttempt();
      }
    }
  }

  public void rollback() {
    dropCarried();
    kv.rollback();
    end(false);
  }

  /// Rolls back after a failed commit. A block keeps its advisory locks and strong table locks for
  /// a repeat, until [#undo] or [#fail] decides.
  public void endAttempt() {
    hadExplicitRowLocks = kv.hasExplicitLocks();
    if (status.isExplicit() && locks.owner().hasQueuedLocks()) {
      locks.carry();
    }
    kv.rollback();
    end(false);
  }

  /// Whether the client has asked for locks in the attempt that has just failed. It may rely on
  /// them for more than the rows that the commit validates.
  public boolean hasExplicitLocks() {
    return locks.owner().hasQueuedLocks()
        || (status.isIdle() ? hadExplicitRowLocks : kv.hasExplicitLocks());
  }

  /// Whether [#undo] would take row locks away that the client may still be working under. A client
  /// that has sent COMMIT is done with them.
  public boolean wouldLoseRowLocks() {
    return kv.hasExplicitLocks() && !kv.canRestart();
  }

  /// Ends the attempt so that the transaction can run again (R19). Returns whether the next attempt
  /// keeps the row locks.
  ///
  /// @param keepsLocks whether the failure has left the locks in place, and others can wait for
  ///   them
  /// @param isSeen whether the client has had results, and so relies on its locks and its token
  /// @param lost the row whose change was the conflict, if it is known
  public boolean undo(boolean keepsLocks, boolean isSeen, @Nullable Key lost) {
    boolean failedAtCommit = status.isIdle();
    boolean restarted = keepsLocks && kv.restart();
    if (restarted || (keepsLocks && isSeen && locks.owner().hasQueuedLocks())) {
      locks.carry();
    } else {
      locks.stopCarrying();
    }
    if (!isSeen) {
      kv.carried().forgetToken();
    }
    kv.carried().repeats(keepsLocks && failedAtCommit ? lost : null);
    kv.rollback();
    end(false);
    return restarted;
  }

  /// Opens a block in place of one whose repeat has failed, for [#fail] to mark as failed.
  public void reopenLost(SqlException error) {
    status.beginBlock(TransactionModes.NONE);
    savepoints.lose(error);
  }

  private void dropCarried() {
    locks.stopCarrying();
    kv.carried().clear();
  }

  /// Ends an internal implicit transaction that only read the catalog. No listener learns of it.
  public void endLookup() {
    status.end();
    kv.rollback();
    end(false);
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
    } else if (status.isIdle()) {
      dropCarried();
      locks.releaseUnused();
    } else if (status.failBlock()) {
      releaseAfterFailure();
    }
  }

  private void releaseAfterFailure() {
    if (savepoints.isEmpty()) {
      dropCarried();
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
