package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.access.RowMoves;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.state.notification.NotificationRequests;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.Utility.TransactionModes;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A session's transaction as SQL sees it. Its status changes as follows:
///
/// - IDLE becomes IMPLICIT with a statement, and IDLE again at Sync or at the end of the query
///   text.
/// - IDLE or IMPLICIT becomes BLOCK with BEGIN.
/// - BLOCK becomes FAILED on an error.
/// - FAILED becomes IDLE with ROLLBACK or COMMIT, and BLOCK with ROLLBACK TO.
///
/// The underlying KV transaction, and with it the catalog lease, begins with the first statement
/// that needs it. Confined to the session's thread, except [#cancel].
public final class SessionTransaction {
  private final TransactionCoordinator coordinator;
  private final CatalogStore catalogStore;
  private final SessionSettings settings;
  private final ShownTransaction shown;
  private final Savepoints savepoints;
  private final Characteristics characteristics;
  private final List<Consumer<Boolean>> ends = new ArrayList<>();
  private final List<Runnable> ddlCommits = new ArrayList<>();
  private final SessionAudit audit = new SessionAudit();
  private Status status = Status.IDLE;
  private volatile @Nullable Transaction transaction;
  private final TransactionSchema schema;
  private final TransactionLocks locks;
  private final SessionCopyLocks copyLocks = new SessionCopyLocks(this);

  /// The session's auxiliary transaction that is waiting for an advisory lock, if any.
  private volatile @Nullable Transaction waitingAside;

  private boolean clientHasSeen;
  private boolean exported;
  private boolean idShown;
  private final Nesting nesting = new Nesting();
  private long beganMicros;
  private final DeferredReferences deferredReferences =
      new DeferredReferences(keys -> MissedChildren.ruleOut(keys, catalog(), open()));

  private final RowMoves rowMoves = new RowMoves();
  private final NotificationRequests notifications = new NotificationRequests();

  /// Begins the KV transaction at a past time; null if the transaction reads the present.
  private @Nullable Supplier<Transaction> past;

  private @Nullable AsOf pastClause;
  private @Nullable CatalogSnapshot pastCatalog;

  /// Set while [#inPast] runs.
  private @Nullable PastSnapshot aside;

  private final StatementAnchors anchors = new StatementAnchors();

  public enum Status {
    IDLE,
    IMPLICIT,
    BLOCK,
    FAILED
  }

  public SessionTransaction(
      TransactionCoordinator coordinator,
      CatalogStore catalogStore,
      SessionSettings settings,
      ShownTransaction shown) {
    this.coordinator = coordinator;
    this.catalogStore = catalogStore;
    this.settings = settings;
    this.shown = shown;
    this.savepoints = new Savepoints(this, settings);
    this.characteristics = new Characteristics(this, settings);
    this.schema = new TransactionSchema(catalogStore, this);
    this.locks = new TransactionLocks(catalogStore, this, shown.pid());
    shown.showLocksOf(locks.owner());
  }

  public ShownTransaction shown() {
    return shown;
  }

  /// Returns the session's wait times, summed over all its transactions.
  public WaitAccount waits() {
    return shown.waits();
  }

  public TransactionSchema schema() {
    return schema;
  }

  public Savepoints savepoints() {
    return savepoints;
  }

  public Characteristics characteristics() {
    return characteristics;
  }

  public TransactionLocks locks() {
    return locks;
  }

  public Status status() {
    return status;
  }

  /// A statement of a routine counts as being in a block, since it is never its whole transaction.
  public boolean inBlock() {
    return status == Status.BLOCK || status == Status.FAILED || nesting.isNested();
  }

  public char protocolStatus() {
    return switch (status) {
      case IDLE, IMPLICIT -> 'I';
      case BLOCK -> 'T';
      case FAILED -> 'E';
    };
  }

  // ---- beginning

  /// Returns the token of the open transaction, or an empty string if it has not written.
  String token() {
    Transaction open = transaction;
    if (open == null || !open.hasWrites()) {
      return "";
    }
    // allocates the id, which a transaction of blind writes lacks before its commit
    var _ = open.id();
    return open.token().map(TransactionToken::encode).orElse("");
  }

  /// The id as `txid_current()` gives it.
  public long showId() {
    idShown = true;
    return open().id().begin().value();
  }

  public boolean hasShownId() {
    return idShown;
  }

  public boolean hasWritten() {
    Transaction open = transaction;
    return open != null && open.hasWrites();
  }

  public void applyLockTimeout() {
    Transaction open = transaction;
    if (open != null) {
      open.setLockTimeout(lockTimeout());
    }
  }

  Duration lockTimeout() {
    return Duration.ofMillis(Long.parseLong(settings.get("lock_timeout")));
  }

  /// Runs a wait of an auxiliary transaction under the session's lock timeout and cancellation.
  public void waitInAuxiliary(Transaction other, Runnable wait) {
    other.setLockTimeout(lockTimeout());
    waitingAside = other;
    try {
      Work.checkpoint(); // catches a cancellation that arrived earlier
      wait.run();
    } finally {
      waitingAside = null;
    }
  }

  /// Returns `now()`: the time of the first statement that asks for it or that leaves a block open.
  public long beganMicros(long statementMicros) {
    if (status == Status.IDLE) {
      return statementMicros;
    }
    if (beganMicros == 0) {
      beganMicros = statementMicros;
    }
    return beganMicros;
  }

  /// Opens an implicit transaction unless something is open.
  public void ensure() {
    if (status == Status.IDLE) {
      status = Status.IMPLICIT;

      characteristics.useDefaults();
    }
  }

  /// Marks an implicit transaction that has not begun as read-only, so that it takes no part in
  /// conflicts.
  public void readOnlyHint() {
    if (status == Status.IMPLICIT && transaction == null) {
      characteristics.setReadOnly(true);
    }
  }

  /// Runs BEGIN. Earlier statements of the same query text become part of the block.
  public void beginBlock(TransactionModes modes) {
    ensure();
    status = Status.BLOCK;
    characteristics.setModes(modes);
  }

  /// A rollback to a savepoint has ended the failed state.
  void resumeBlock() {
    status = Status.BLOCK;
  }

  boolean hasBegun() {
    return transaction != null;
  }

  /// Makes the whole transaction read rows and catalog as of a past time, and makes it read-only.
  /// Allowed only before it has read anything.
  public void readPast(AsOf clause, LongUnaryOperator chosen) {
    if (status == Status.IMPLICIT && clause.equals(pastClause)) {
      return; // the same statement was already described
    }
    if (transaction != null || schema.hasLease()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "AS OF SYSTEM TIME must be set before any query of the transaction",
          null,
          "Use BEGIN AS OF SYSTEM TIME.");
    }
    pastClause = clause;
    readPast(() -> coordinator.beginAsOf(chosen));
  }

  private void readPast(Supplier<Transaction> begin) {
    past = begin;
    characteristics.setReadOnly(true);
    settings.set("transaction_read_only", "on", true);
  }

  /// Reads as under AS OF SYSTEM TIME, at another transaction's snapshot. Allowed only while
  /// [#isUntouched].
  void readImported(Supplier<Transaction> begin) {
    readPast(begin);
    open();
    markSeenByClient(); // a silent retry might no longer find the exporter
  }

  /// Runs work to which this looks like a transaction that began AS OF SYSTEM TIME, so that the
  /// same rules for rights and locks apply. The real transaction takes no part in that work.
  public <T extends @Nullable Object> T inPast(PastSnapshot snapshot, Supplier<T> work) {
    if (past != null) {
      throw new AssertionError("the transaction reads the past already");
    }
    Transaction present = transaction;
    aside = snapshot;
    past = snapshot::reader;
    pastCatalog = snapshot.catalog();
    transaction = snapshot.reader();
    try {
      return nesting.aside(work);
    } finally {
      transaction = present;
      pastCatalog = null;
      past = null;
      aside = null;
    }
  }

  /// The snapshot for which [#inPast] is running, if it is.
  public @Nullable PastSnapshot aside() {
    return aside;
  }

  public StatementAnchors anchors() {
    return anchors;
  }

  /// Exports the snapshot. Except at READ COMMITTED, this freezes the transaction's view of rows
  /// and catalog.
  ExportedSnapshot exportSnapshot() {
    exported = true;
    return open().exportSnapshot();
  }

  /// Returns the KV transaction, beginning it if necessary.
  public Transaction open() {
    Transaction open = transaction;
    Supplier<Transaction> inPast = past;
    if (open == null && inPast != null) {
      open = inPast.get();
      open.watch(shown.watcher());
      transaction = open;
    }
    if (open == null) {
      CatalogLease held = schema.heldLease();
      open = coordinator.begin(isolation(), isReadOnly() && !schema.isChanged());
      open.watch(shown.watcher());
      open.limitTo(() -> locks.limit(held));
      if (status == Status.BLOCK) {
        open.beginPatiently();
      }
      open.useCopies(copyLocks);
      transaction = open;
      applyLockTimeout();
    }
    return open;
  }

  /// Whether the transaction has neither begun its KV transaction nor run DDL.
  public boolean isUntouched() {
    return transaction == null && !schema.isChanged();
  }

  /// Releases the catalog lease before a long wait, if the transaction [#isUntouched].
  public void releaseCatalog() {
    if (isUntouched()) {
      schema.releaseLease();
    }
  }

  // ---- what statements see

  /// The catalog with this transaction's own changes.
  public CatalogSnapshot catalog() {
    if (past != null) {
      if (pastCatalog == null) {
        pastCatalog = catalogStore.read(open());
      }
      return pastCatalog;
    }
    return schema.catalog();
  }

  /// At READ COMMITTED, each statement sees the DDL that was acknowledged before it.
  public void statementBegins() {
    if (aside == null) {
      schema.statementBegins();
    }
  }

  public boolean readsPast() {
    return past != null;
  }

  /// Whether the client chose the read time. A follower read lags by a fixed few seconds instead.
  public boolean readsChosenPast() {
    return past != null && (pastClause == null || pastClause.kind() != AsOf.Kind.FOLLOWER_READ);
  }

  /// Whether the snapshot may advance. At REPEATABLE READ it may only in the first statement, and a
  /// read-only transaction cannot refresh.
  boolean mayMoveSnapshot(boolean inFirstStatement) {
    return !exported
        && !open().isReadOnly()
        && (isolation() == IsolationLevel.SERIALIZABLE || inFirstStatement);
  }

  /// Advances the snapshot before a move to a newer catalog, since rows must not be older than
  /// their descriptors.
  boolean tryToMoveSnapshot(boolean inFirstStatement) {
    if (!mayMoveSnapshot(inFirstStatement)) {
      return false;
    }
    Timestamp before = open().readTimestamp();
    open().moveSnapshot();
    return open().readTimestamp().isAfter(before);
  }

  /// Discards the rows read ahead, which are too old for a statement that has waited.
  void endReadAhead() {
    Transaction open = transaction;
    if (open != null) {
      open.endReadAhead();
    }
  }

  /// Applies DDL in this transaction. `after` must be derived from [#catalog].
  public void change(CatalogSnapshot after, List<SchemaWork> work) {
    schema.change(open(), after, work);
  }

  public DeferredReferences deferredReferences() {
    return deferredReferences;
  }

  public RowMoves rowMoves() {
    return rowMoves;
  }

  public SessionAudit audit() {
    return audit;
  }

  public NotificationRequests notifications() {
    return notifications;
  }

  public boolean isReadOnly() {
    return aside != null || characteristics.isReadOnly();
  }

  /// Whether a later write of this transaction would fail if another changed a row that is read
  /// now.
  public boolean mayConflictLater() {
    return status == Status.BLOCK && !isReadOnly() && isolation() != IsolationLevel.READ_COMMITTED;
  }

  public IsolationLevel isolation() {
    return characteristics.isolation();
  }

  /// Notes that results may have reached the client, so that the transaction cannot be retried
  /// silently.
  public void markSeenByClient() {
    clientHasSeen = true;
  }

  public boolean canRestart() {
    return !clientHasSeen && !exported && !schema.isChanged();
  }

  // ---- routines

  public Nesting nesting() {
    return nesting;
  }

  // ---- ending

  /// Commits, and leaves the status IDLE even on failure. Returns the DDL work that remains.
  public Committed commit() {
    Transaction open = transaction;
    try {
      locks.beforeCommit();
      if (schema.isChanged()) {
        ddlCommits.forEach(Runnable::run);
        copyLocks.beforeDdlCommit();
      }
      CatalogCommit written = schema.isChanged() ? schema.write(open()) : null;
      if (written != null) {
        shown.commitsChanges();
      }
      if (open != null) {
        try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
          open.commit();
        }
      }
      Committed committed = new Committed(written, schema.work());
      if (written != null) {
        locks.retain(); // until the change is published
      }
      try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
        end(true);
      }
      return committed;
    } catch (CommitAmbiguousException e) {
      audit.commitIsAmbiguous();
      locks.abandon(schema.heldLease());
      throw e;
    } finally {
      if (status != Status.IDLE) {
        rollback();
      }
    }
  }

  /// The DDL of a committed transaction; null and an empty list if it had none.
  public record Committed(@Nullable CatalogCommit ddl, List<SchemaWork> work) {}

  public void rollback() {
    Transaction open = transaction;
    if (open != null) {
      open.rollback();
    }
    end(false);
  }

  /// Discards the attempt and returns to before the first statement: the same block, with a new
  /// begin timestamp.
  public void restart() {
    Transaction open = transaction;
    if (open != null) {
      open.rollback();
    }
    audit.transactionEnded(false);
    forget();
  }

  /// Adds a listener that is told, at the end of each transaction, whether it committed.
  public void onEnd(Consumer<Boolean> listener) {
    ends.add(listener);
  }

  /// Adds work that may still write, or fail the commit, when a transaction with DDL commits.
  public void beforeDdlCommit(Runnable work) {
    ddlCommits.add(work);
  }

  /// Ends an internal implicit transaction that only read the catalog.
  public void endLookup() {
    status = Status.IDLE;
    rollback();
  }

  /// Like [#endLookup], but a statement that waited for its locks while being prepared keeps them
  /// for its run.
  public void endPreparation() {
    if (locks.owner().hasQueuedLocks()) {
      locks.retain();
    }
    try {
      endLookup();
    } finally {
      locks.handOverRetained();
    }
  }

  /// Releases the locks of a statement that the client prepared but did not run.
  public void releaseUnusedLocks() {
    if (status == Status.IDLE) {
      locks.releaseTo(0);
    }
  }

  private void end(boolean committed) {
    if (committed && nesting.isNested()) {
      nesting.neverRepeat();
    }
    for (int i = 0; status != Status.IDLE && i < ends.size(); i++) {
      ends.get(i).accept(committed);
    }
    audit.transactionEnded(committed);
    forget();
    status = Status.IDLE;
    beganMicros = 0;
    characteristics.setReadOnly(false);
    past = null;
    pastClause = null;
    settings.transactionEnded(committed);
  }

  private void forget() {
    transaction = null;
    shown.ended();
    locks.releaseAll();
    schema.forget();
    pastCatalog = null;
    savepoints.clear();
    deferredReferences.clear();
    notifications.clear();
    clientHasSeen = false;
    exported = false;
    idShown = false;
  }

  /// Handles a failed statement: rolls back an implicit transaction, or marks a block as failed.
  public void fail() {
    switch (status) {
      case IMPLICIT -> rollback();
      case BLOCK -> {
        status = Status.FAILED;
        releaseRows();
        if (savepoints.isEmpty()) {
          locks.releaseAll();
        } else {
          savepoints.unlockSinceNewest();
        }
      }
      case IDLE, FAILED -> releaseUnusedLocks();
    }
  }

  /// Rolls back the KV transaction after a failure if no savepoint can rescue it, so that others
  /// need not wait for its row locks.
  public void releaseRows() {
    Transaction open = transaction;
    if (open != null && savepoints.isEmpty()) {
      open.rollback();
    }
  }

  /// Aborts the transaction's current wait. Callable from any thread.
  public void cancel() {
    Transaction open = transaction;
    if (open != null) {
      open.cancel();
    }
    Transaction aside = waitingAside;
    if (aside != null) {
      aside.cancel();
    }
  }

  public void clearCancel() {
    Transaction open = transaction;
    if (open != null) {
      open.clearCancel();
    }
  }
}
