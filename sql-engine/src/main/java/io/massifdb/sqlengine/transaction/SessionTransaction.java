package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.TableFence;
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

/**
 * The transaction of a session as SQL sees it:
 *
 * <pre>
 * IDLE --statement--> IMPLICIT --Sync or end of the query text--> IDLE
 * IDLE, IMPLICIT --BEGIN--> BLOCK --error--> FAILED --ROLLBACK, COMMIT, ROLLBACK TO--> IDLE or BLOCK
 * </pre>
 *
 * <p>The transaction below begins with the first statement that needs it, and with it the catalog
 * lease. Confined to the session's thread, except {@link #cancel}.
 */
public final class SessionTransaction {
  private final TransactionCoordinator coordinator;
  private final CatalogStore catalogStore;
  private final SessionSettings settings;
  private final ShownTransaction shown;
  private final Savepoints savepoints;
  private final Characteristics characteristics;
  private final List<Consumer<Boolean>> ends = new ArrayList<>();
  private final SessionAudit audit = new SessionAudit();
  private Status status = Status.IDLE;
  private volatile @Nullable Transaction transaction;
  private final TransactionSchema schema;
  private final TransactionLocks locks;

  /** Another transaction of the session, while it waits for an advisory lock. */
  private volatile @Nullable Transaction waitingAside;

  private boolean clientHasSeen;
  private boolean exported;
  private final Nesting nesting = new Nesting();
  private long beganMicros;
  private final DeferredReferences deferredReferences = new DeferredReferences();

  private final RowMoves rowMoves = new RowMoves();
  private final NotificationRequests notifications = new NotificationRequests();

  /** Begins the transaction below at a time in the past; null when it reads the present. */
  private @Nullable Supplier<Transaction> past;

  private @Nullable AsOf pastClause;
  private @Nullable CatalogSnapshot pastCatalog;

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
    shown.showLocksOf(locks.owner(), catalogStore::needsFences);
  }

  public ShownTransaction shown() {
    return shown;
  }

  /** Of the session, over all its transactions. */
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

  /** A statement of a routine counts as in a block: it is never the whole of its transaction. */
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

  /** The token of the open transaction, or an empty text while it has not written. */
  String token() {
    Transaction open = transaction;
    if (open == null || !open.hasWrites()) {
      return "";
    }
    var _ = open.id(); // a transaction of blind writes has none before its commit
    return open.token().map(TransactionToken::encode).orElse("");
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

  /** Runs a wait of another transaction under the session's lock timeout and its cancellation. */
  void waitAside(Transaction other, Runnable wait) {
    other.setLockTimeout(lockTimeout());
    waitingAside = other;
    try {
      Work.checkpoint(); // for a cancellation that came before
      wait.run();
    } finally {
      waitingAside = null;
    }
  }

  /** {@code now()}: the time of the first statement that asks, or that leaves a block open. */
  public long beganMicros(long statementMicros) {
    if (status == Status.IDLE) {
      return statementMicros;
    }
    if (beganMicros == 0) {
      beganMicros = statementMicros;
    }
    return beganMicros;
  }

  /** Opens an implicit transaction unless something is open. */
  public void ensure() {
    if (status == Status.IDLE) {
      status = Status.IMPLICIT;

      characteristics.useDefaults();
    }
  }

  /** An implicit transaction that is known to read only takes no part in conflicts. */
  public void readOnlyHint() {
    if (status == Status.IMPLICIT && transaction == null) {
      characteristics.setReadOnly(true);
    }
  }

  /** BEGIN; statements of the same query text before it become part of the block. */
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

  /**
   * The whole transaction reads as of a time in the past: rows and catalog. Only as long as it has
   * read nothing; from then on it is read-only.
   */
  public void readPast(AsOf clause, LongUnaryOperator chosen) {
    if (status == Status.IMPLICIT && clause.equals(pastClause)) {
      return; // the same statement, described before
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

  /** As AS OF SYSTEM TIME, at another transaction's snapshot. Only while {@link #isUntouched}. */
  void readImported(Supplier<Transaction> begin) {
    readPast(begin);
    open();
    seen(); // a silent new attempt might not find the exporter any more
  }

  /** Except at READ COMMITTED, rows and catalog stay from now on as they are. */
  ExportedSnapshot exportSnapshot() {
    exported = true;
    return open().exportSnapshot();
  }

  /** The transaction below; begins it. */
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
      transaction = open;
      applyLockTimeout();
    }
    return open;
  }

  /** Nothing was done below yet, nor defined. */
  public boolean isUntouched() {
    return transaction == null && !schema.isChanged();
  }

  /** Before a long wait of a transaction that {@link #isUntouched}: it needs no catalog for now. */
  public void releaseCatalog() {
    if (isUntouched()) {
      schema.releaseLease();
    }
  }

  // ---- what statements see

  /** The catalog with this transaction's own changes. */
  public CatalogSnapshot catalog() {
    if (past != null) {
      if (pastCatalog == null) {
        pastCatalog = catalogStore.read(open());
      }
      return pastCatalog;
    }
    return schema.catalog();
  }

  /** At READ COMMITTED, each statement sees the DDL that was acknowledged before it. */
  public void statementBegins() {
    schema.statementBegins();
  }

  public boolean readsPast() {
    return past != null;
  }

  /// Whether the client chose the time. A follower read lags by a few seconds that it cannot
  /// choose.
  public boolean readsChosenPast() {
    return past != null && (pastClause == null || pastClause.kind() != AsOf.Kind.FOLLOWER_READ);
  }

  /**
   * REPEATABLE READ may only in its first statement, and a read-only transaction cannot refresh.
   */
  boolean mayMoveSnapshot(boolean inFirstStatement) {
    return !exported
        && !open().isReadOnly()
        && (isolation() == IsolationLevel.SERIALIZABLE || inFirstStatement);
  }

  /** Before a move to a newer catalog: rows must not be older than their descriptors. */
  boolean tryToMoveSnapshot(boolean inFirstStatement) {
    if (!mayMoveSnapshot(inFirstStatement)) {
      return false;
    }
    Timestamp before = open().readTimestamp();
    open().moveSnapshot();
    return open().readTimestamp().isAfter(before);
  }

  /** What was read ahead is too old for a statement that has waited. */
  void endReadAhead() {
    Transaction open = transaction;
    if (open != null) {
      open.endReadAhead();
    }
  }

  /** DDL took effect in this transaction: {@code after} was made from {@link #catalog}. */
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
    return characteristics.isReadOnly();
  }

  /**
   * Whether a write of a later statement would fail if a row that is read now changed before it.
   */
  public boolean mayConflictLater() {
    return status == Status.BLOCK && !isReadOnly() && isolation() != IsolationLevel.READ_COMMITTED;
  }

  public IsolationLevel isolation() {
    return characteristics.isolation();
  }

  /**
   * Something of this transaction's results may have reached the client: it cannot be run again
   * silently.
   */
  public void seen() {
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

  /** Commits; afterwards IDLE in any case. Returns what remains to be done for definitions. */
  public Committed commit() {
    Transaction open = transaction;
    try {
      locks.beforeCommit();
      CatalogCommit written = schema.isChanged() ? schema.write(open()) : null;
      if (written != null) {
        shown.commitsChanges();
      }
      if (open != null) {
        try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
          open.commit();
        }
      }
      Committed committed =
          new Committed(
              written, schema.work(), written == null ? List.of() : locks.handOverFences());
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

  /** What was defined by a committed transaction; null and empty when nothing was. */
  public record Committed(
      @Nullable CatalogCommit ddl, List<SchemaWork> work, List<TableFence> fences) {}

  public void rollback() {
    Transaction open = transaction;
    if (open != null) {
      open.rollback();
    }
    end(false);
  }

  /**
   * Drops the attempt and stands as before the first statement: the same block, a new begin
   * timestamp.
   */
  public void restart() {
    Transaction open = transaction;
    if (open != null) {
      open.rollback();
    }
    audit.transactionEnded(false);
    forget();
  }

  /** {@code listener} is told of each transaction that ends whether it has committed. */
  public void onEnd(Consumer<Boolean> listener) {
    ends.add(listener);
  }

  /**
   * Ends an implicit transaction that only looked into the catalog, and is none of the client's.
   */
  public void endLookup() {
    status = Status.IDLE;
    rollback();
  }

  /** The same, but a statement that has waited for its locks keeps them for its run. */
  public void endPreparation() {
    if (locks.owner().hasQueuedLocks()) {
      locks.retain();
    }
    try {
      endLookup();
    } finally {
      locks.passOn();
    }
  }

  /** The client has prepared a statement and not run it. */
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
  }

  /** A statement of a block failed. */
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

  /**
   * After a failure. If no savepoint can save the transaction, others need not wait for its end.
   */
  public void releaseRows() {
    Transaction open = transaction;
    if (open != null && savepoints.isEmpty()) {
      open.rollback();
    }
  }

  /** From any thread: ends what the transaction waits for. */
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
