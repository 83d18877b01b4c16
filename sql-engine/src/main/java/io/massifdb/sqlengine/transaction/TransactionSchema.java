package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.StaleCatalogException;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogDraft;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.NewerLabels;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The catalog state of a [SessionTransaction]: its lease and its own DDL.
public final class TransactionSchema {
  private final CatalogStore catalogStore;
  private final SessionTransaction transaction;
  private final DatabasePresence presence;
  private @Nullable CatalogLease lease;

  /// Null before the first DDL. Its base is the lease's snapshot.
  private @Nullable CatalogDraft draft;

  private boolean inDdl;

  /// Whether the running DDL statement is the first of its transaction.
  private boolean ddlIsFirst;

  /// The catalog with which the client's statement began, if a routine has since moved to a newer
  /// one.
  private @Nullable CatalogSnapshot atStatementStart;

  /// Tables that statements have used since the first DDL, each with its primary index's id.
  private final Set<List<Long>> usedTables = new HashSet<>();

  private List<SchemaWork> schemaWork = new ArrayList<>();

  /// The state of the transaction's DDL at a savepoint.
  record Mark(CatalogDraft.@Nullable Mark draft, int work) {}

  TransactionSchema(CatalogStore catalogStore, SessionTransaction transaction) {
    this.catalogStore = catalogStore;
    this.transaction = transaction;
    this.presence =
        new DatabasePresence(catalogStore, () -> transaction.locks().client().checkCancelled());
  }

  public DatabasePresence presence() {
    return presence;
  }

  public boolean excludeOtherSessions() {
    return presence.excludeOthers(transaction.locks().usableLease());
  }

  CatalogSnapshot catalog() {
    if (draft == null) {
      return heldLease().snapshot();
    }
    return inDdl ? draft.recording() : draft.catalog();
  }

  public NewerLabels newerLabels() {
    return new NewestLabels(catalogStore);
  }

  /// The catalog that the next statement will begin with. It takes no lease.
  public CatalogSnapshot upcoming() {
    return lease != null
            && (isChanged() || transaction.isolation() != IsolationLevel.READ_COMMITTED)
        ? catalog()
        : catalogStore.latest();
  }

  boolean hasLease() {
    return lease != null;
  }

  void releaseLease() {
    CatalogLease held = lease;
    lease = null;
    if (held != null) {
      held.close();
      transaction.locks().owner().unpin();
    }
  }

  /// At READ COMMITTED, each statement sees the DDL that was acknowledged before it.
  void statementBegins() {
    if (!transaction.nesting().isNested()) {
      atStatementStart = null;
    }
    if (lease != null && !inDdl && transaction.isolation() == IsolationLevel.READ_COMMITTED) {
      if (!isChanged()) {
        draft = null; // the catalog reads of earlier statements need not stay valid
      }
      var _ = tryToMove();
    }
  }

  /// Whether the transaction can move to a newer catalog without having to advance a snapshot.
  boolean canMoveWithoutRefresh() {
    return transaction.isolation() == IsolationLevel.READ_COMMITTED || transaction.isUntouched();
  }

  /// Moves on to the newest catalog. False if there is no newer one, or the isolation level or the
  /// transaction's own DDL forbids it.
  boolean tryToMove() {
    CatalogLease held = heldLease();
    CatalogSnapshot before = held.snapshot();
    CatalogSnapshot newest = catalogStore.latest();
    if (newest.version() == before.version()
        || (draft != null && draft.conflictWith(newest).isPresent())
        || !(canMoveWithoutRefresh() || transaction.tryToMoveSnapshot(ddlIsFirst))) {
      return false;
    }
    held.advance(newest);
    if (draft != null) {
      draft.rebase(newest);
    }
    if (transaction.nesting().isNested()) {
      movedInStatement(before);
    }
    transaction.endReadAhead();
    pinIfRepeatable();
    return true;
  }

  void movedInStatement(CatalogSnapshot from) {
    if (atStatementStart == null && transaction.isolation() == IsolationLevel.READ_COMMITTED) {
      atStatementStart = from;
    }
  }

  private void pinIfRepeatable() {
    if (transaction.isolation() == IsolationLevel.REPEATABLE_READ
        && transaction.status() != SessionTransaction.Status.IDLE) {
      transaction.locks().owner().pin(transaction.locks().client().databaseId(), heldLease());
    }
  }

  /// Whether any of the tables was altered after the client's statement began, so that its snapshot
  /// may be too old for them.
  public boolean areNewerThanStatement(Set<Long> tables) {
    CatalogSnapshot first = atStatementStart;
    return first != null
        && tables.stream()
            .anyMatch(id -> !first.table(id).equals(heldLease().snapshot().table(id)));
  }

  public boolean isInDdl() {
    return inDdl;
  }

  /// Runs a DDL statement, on the newest catalog if the isolation level allows it. If the catalog
  /// changes while the statement waits for its locks, the statement is undone and retried while
  /// keeping the locks.
  public void runDdl(Runnable statement) {
    if (inDdl) {
      transaction.open().beginStatement();
      statement.run();
      return;
    }
    ddlIsFirst = transaction.isUntouched();
    try {
      if (draft == null) {
        catalogStore.catchUp(transaction.open());
      }
      var _ = tryToMove();
      while (!tryDdl(statement)) {
        transaction.locks().client().checkCancelled();
      }
    } finally {
      ddlIsFirst = false;
    }
  }

  private boolean tryDdl(Runnable statement) {
    Transaction open = transaction.open();
    boolean isFirstChange = draft == null;
    Mark mark = mark();
    Savepoint start = open.savepoint();
    Runnable undo = transaction.savepoints().statementRestorer();
    long effects = transaction.nesting().nestedEffects();
    draft().reads().beginAttempt();
    open.beginStatement();
    inDdl = true;
    try {
      statement.run();
      return true;
    } catch (StaleCatalogException e) {
      if (effects != transaction.nesting().nestedEffects()) {
        throw e;
      }
      open.rollbackTo(start);
      rollBackTo(mark);
      undo.run();
      draft().reads().undoAttempt();
      if (isFirstChange) {
        draft = null;
      }
      if (!tryToMove()) {
        throw e;
      }
      return false;
    } finally {
      inDdl = false;
      open.release(start);
    }
  }

  /// Takes locks for the running DDL statement, which runs again if the catalog has changed
  /// meanwhile.
  public void lockForDdl(List<LockRequest> locks) {
    int mark = transaction.locks().owner().mark();
    transaction.locks().require(locks);
    List<LockRequest> taken = transaction.locks().owner().since(mark);
    if (!taken.isEmpty() && catalogStore.latest().version() > draft().base().version()) {
      if (canMoveWithoutRefresh() || transaction.mayMoveSnapshot(ddlIsFirst)) {
        throw new StaleCatalogException("the catalog was changed by another transaction");
      }
      draft().setGuardedByLocks(false);
      requireNoConflict();
    }
    if (Each.any(
        taken,
        it ->
            it.name().hasFastPath()
                && it.mode().isStrong()
                && draft().base().table(it.name().id()).isPresent())) {
      transaction.open().moveSnapshot(); // to see what the table's last writers committed
      transaction.open().beginStatement();
    }
  }

  /// Takes locks without waiting or checking the catalog. Returns false if one is not free.
  public boolean tryToLock(List<LockRequest> locks) {
    return transaction.locks().owner().lock(locks, transaction.locks().usableLease(), false)
        == null;
  }

  /// The objects that the running DDL statement has looked up since the last call.
  public Set<Long> takeRecentReads() {
    return draft().reads().takeRecent();
  }

  /// Returns the committed catalog on which this transaction's DDL is based.
  public CatalogSnapshot committed() {
    return heldLease().snapshot();
  }

  void change(Transaction open, CatalogSnapshot after, List<SchemaWork> work) {
    after
        .changesSince(draft().catalog())
        .forEach(it -> transaction.shown().changes(it.descriptor().id()));
    catalogStore.change(open, draft(), after);
    schemaWork.addAll(work);
  }

  CatalogLease heldLease() {
    CatalogLease held = lease;
    if (held == null) {
      held = presence.acquire(transaction.locks().client().databaseId());
      lease = held;
      pinIfRepeatable();
    }
    return held;
  }

  /// Whether [#catalog] is the transaction's own, so that plans cannot be shared.
  public boolean hasOwnSchemaChanges() {
    return inDdl || isChanged();
  }

  boolean isChanged() {
    return draft != null && draft.hasChanges();
  }

  private CatalogDraft draft() {
    if (draft == null) {
      draft = catalogStore.draft(heldLease().snapshot());
      draft.setGuardedByLocks(true);
      draft.setSerializable(transaction.isolation() == IsolationLevel.SERIALIZABLE);
    }
    return draft;
  }

  /// Fails the transaction early if a commit that this node knows of conflicts with its DDL.
  public void requireNoConflict() {
    StaleCatalogException conflict = draft().conflictWith(catalogStore.latest()).orElse(null);
    if (conflict != null) {
      throw conflict;
    }
  }

  /// The catalog without this transaction's DDL; null when it has changed nothing.
  public @Nullable CatalogSnapshot catalogBefore() {
    return isChanged() ? draft().base() : null;
  }

  /// This transaction's last restart of a sequence, if there is one.
  public SchemaWork.@Nullable Restart restartOf(long sequenceId) {
    for (int i = schemaWork.size() - 1; i >= 0; i--) {
      if (schemaWork.get(i) instanceof SchemaWork.Restart restart
          && restart.sequence.id() == sequenceId) {
        return restart;
      }
    }
    return null;
  }

  /// Notes that a statement may write these tables, or keep a cursor on them.
  public void noteUse(Set<Long> tables) {
    if (isChanged()) {
      for (long id : tables) {
        catalog()
            .table(id)
            .ifPresent(table -> usedTables.add(List.of(id, (long) table.primary().id())));
      }
    }
  }

  long leasedCatalogVersion() {
    return heldLease().snapshot().version();
  }

  boolean isPrivateAndUnused(TableLayout table, @Nullable Mark savepoint) {
    CatalogSnapshot committed = catalogBefore();
    CatalogDraft.Mark saved = savepoint == null ? null : savepoint.draft();
    int primary = table.primary().indexId();
    Predicate<CatalogSnapshot> lacksIt =
        catalog -> catalog.table(table.tableId()).flatMap(it -> it.findIndex(primary)).isEmpty();
    return committed != null
        && lacksIt.test(committed)
        && (saved == null || lacksIt.test(saved.changed()))
        && table.indexes().stream().allMatch(index -> index.state().isPublic())
        && !usedTables.contains(List.of(table.tableId(), (long) primary));
  }

  Mark mark() {
    return new Mark(draft == null ? null : draft.mark(), schemaWork.size());
  }

  void rollBackTo(Mark mark) {
    if (draft != null) {
      draft.rollBackTo(mark.draft());
    }
    schemaWork = new ArrayList<>(schemaWork.subList(0, mark.work()));
  }

  List<SchemaWork> work() {
    return List.copyOf(schemaWork);
  }

  CatalogCommit write(Transaction open) {
    return catalogStore.write(open, draft());
  }

  void forget() {
    atStatementStart = null;
    releaseLease();
    draft = null;
    schemaWork.clear();
    usedTables.clear();
  }
}
