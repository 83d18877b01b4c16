package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogDraft;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.NewerLabels;
import io.massifdb.sqlengine.state.activity.ShownTransaction;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Savepoint;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionRetryException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The catalog state of a session's transaction: its lease and its own DDL. The lease begins with
/// the first statement that needs the catalog.
public final class TransactionSchema implements CatalogView {
  private final CatalogStore catalogStore;
  private final KvTransaction kv;
  private final Characteristics characteristics;
  private final BlockStatus status;
  private final Nesting nesting;
  private final DeferredWork deferred;
  private final SessionLockClient client;
  private final ShownTransaction shown;
  private final DatabasePresence presence;
  private final List<Runnable> beforeCommit = new ArrayList<>();
  private @Nullable CatalogLease lease;

  /// The catalog of a transaction that reads the past, once it is read.
  private @Nullable CatalogSnapshot pastCatalog;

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

  /// The draft at the newest savepoint; null if there is no savepoint or there was no draft.
  private CatalogDraft.@Nullable Mark saved;

  /// How far the transaction's DDL had come.
  private record Position(CatalogDraft.@Nullable Mark draft, int work) {}

  TransactionSchema(
      CatalogStore catalogStore,
      KvTransaction kv,
      Characteristics characteristics,
      BlockStatus status,
      Nesting nesting,
      DeferredWork deferred,
      SessionLockClient client,
      ShownTransaction shown) {
    this.catalogStore = catalogStore;
    this.kv = kv;
    this.characteristics = characteristics;
    this.status = status;
    this.nesting = nesting;
    this.deferred = deferred;
    this.client = client;
    this.shown = shown;
    // A wait for this lock can be cancelled, but is not shown and has no lock timeout.
    this.presence = new DatabasePresence(catalogStore, () -> client.checkCancelled());
  }

  public DatabasePresence presence() {
    return presence;
  }

  public boolean excludeOtherSessions() {
    return presence.excludeOthers(usableLease());
  }

  @Override
  public CatalogSnapshot catalog() {
    PastSnapshot aside = kv.aside();
    if (aside != null) {
      return aside.catalog();
    }
    if (!kv.readsPast()) {
      return present();
    }
    if (pastCatalog == null) {
      pastCatalog = catalogStore.read(kv.open());
    }
    return pastCatalog;
  }

  private CatalogSnapshot present() {
    if (draft == null) {
      return heldLease().snapshot();
    }
    return inDdl ? draft.recording() : draft.catalog();
  }

  public NewerLabels newerLabels() {
    return new NewestLabels(catalogStore, this);
  }

  @Override
  public CatalogSnapshot upcoming() {
    return lease != null
            && (isChanged() || characteristics.isolation() != IsolationLevel.READ_COMMITTED)
        ? present()
        : catalogStore.latest();
  }

  boolean hasLease() {
    return lease != null;
  }

  /// Whether the transaction has neither begun its KV transaction nor run DDL.
  public boolean isUntouched() {
    return !kv.hasBegun() && !isChanged();
  }

  /// Releases the catalog lease before a long wait, if the transaction [#isUntouched].
  public void releaseCatalog() {
    if (isUntouched()) {
      releaseLease();
    }
  }

  private void releaseLease() {
    CatalogLease held = lease;
    lease = null;
    if (held != null) {
      held.close();
      client.owner().unpin();
    }
  }

  /// At READ COMMITTED, each statement sees the DDL that was acknowledged before it.
  public void statementBegins() {
    if (kv.aside() != null) {
      return;
    }
    if (!nesting.isNested()) {
      atStatementStart = null;
    }
    if (lease != null && !inDdl && characteristics.isolation() == IsolationLevel.READ_COMMITTED) {
      if (!isChanged()) {
        draft = null; // the catalog reads of earlier statements need not stay valid
      }
      var _ = tryToMove();
    }
  }

  /// Whether the transaction can move to a newer catalog without having to advance a snapshot.
  boolean canMoveWithoutRefresh() {
    return characteristics.isolation() == IsolationLevel.READ_COMMITTED || isUntouched();
  }

  /// Whether the snapshot may advance. At REPEATABLE READ it may only in the first statement.
  private boolean mayMoveSnapshot() {
    return kv.mayMoveSnapshot()
        && (characteristics.isolation() == IsolationLevel.SERIALIZABLE || ddlIsFirst);
  }

  /// Advances the snapshot before a move to a newer catalog, since rows must not be older than
  /// their descriptors.
  private boolean tryToMoveSnapshot() {
    return mayMoveSnapshot() && kv.moveSnapshot();
  }

  /// Moves on to the newest catalog. False if there is no newer one, or the isolation level or the
  /// transaction's own DDL forbids it.
  boolean tryToMove() {
    CatalogSnapshot before = committed();
    CatalogSnapshot newest = catalogStore.latest();
    if (newest.version() == before.version()
        || (draft != null && draft.conflictWith(newest).isPresent())
        || !(canMoveWithoutRefresh() || tryToMoveSnapshot())) {
      return false;
    }
    moveTo(newest);
    return true;
  }

  /// Like [#tryToMove], for a statement that cannot run under the present catalog. If the snapshot
  /// of the rows cannot advance, it stays where [CatalogAdditions] allows that. A new table is then
  /// empty, as in PostgreSQL.
  private boolean tryToMoveForStatement() {
    try {
      return tryToMove() || tryToMoveKeepingSnapshot();
    } catch (TransactionRetryException readsHaveChanged) {
      // The transaction can still commit if it writes nothing.
      if (tryToMoveKeepingSnapshot()) {
        return true;
      }
      throw readsHaveChanged;
    }
  }

  @Override
  public boolean moveToFind(Predicate<CatalogSnapshot> failsAlike) {
    CatalogSnapshot newest = newer();
    if (newest == null || failsAlike.test(newest)) {
      return false;
    }
    if (!tryToMoveForStatement()) {
      throw new StaleCatalogException("the catalog was changed by another transaction");
    }
    return true;
  }

  private boolean tryToMoveKeepingSnapshot() {
    CatalogSnapshot newest = newer();
    if (newest == null
        || (draft != null && draft.conflictWith(newest).isPresent())
        || !new CatalogAdditions(committed(), newest, client.databaseId())
            .fitSnapshotOf(kv.open())) {
      return false;
    }
    moveTo(newest);
    return true;
  }

  /// Returns the node's catalog if it is newer than the transaction's, and null if it is not or if
  /// the transaction's view is frozen.
  private @Nullable CatalogSnapshot newer() {
    CatalogSnapshot newest = catalogStore.latest();
    boolean isFrozen = inDdl || kv.readsPast() || kv.aside() != null || kv.isExported();
    return isFrozen || newest.version() == committed().version() ? null : newest;
  }

  private void moveTo(CatalogSnapshot newest) {
    CatalogSnapshot before = committed();
    heldLease().advance(newest);
    if (draft != null) {
      draft.rebase(newest);
    }
    if (nesting.isNested()) {
      movedInStatement(before);
    }
    kv.endReadAhead();
    pinIfRepeatable();
  }

  void movedInStatement(CatalogSnapshot from) {
    if (atStatementStart == null && characteristics.isolation() == IsolationLevel.READ_COMMITTED) {
      atStatementStart = from;
    }
  }

  private void pinIfRepeatable() {
    if (characteristics.isolation() == IsolationLevel.REPEATABLE_READ && !status.isIdle()) {
      client.owner().pin(client.databaseId(), heldLease());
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

  @Override
  public boolean isInDdl() {
    return inDdl;
  }

  /// Runs a DDL statement, on the newest catalog if the isolation level allows it. If the catalog
  /// changes while the statement waits for its locks, the statement is undone and retried while
  /// keeping the locks.
  public void runDdl(Runnable statement) {
    if (inDdl) {
      kv.open().statements().begin();
      statement.run();
      return;
    }
    ddlIsFirst = isUntouched();
    try {
      if (draft == null) {
        catalogStore.catchUp(kv.open());
      }
      var _ = tryToMove() || tryToMoveKeepingSnapshot();
      while (!tryDdl(statement)) {
        client.checkCancelled();
      }
    } finally {
      ddlIsFirst = false;
    }
  }

  private boolean tryDdl(Runnable statement) {
    Transaction open = kv.open();
    boolean isFirstChange = draft == null;
    Position position = position();
    Savepoint start = open.statements().savepoint();
    Runnable undo = deferred.restorer();
    long effects = nesting.nestedEffects();
    draft().reads().beginAttempt();
    open.statements().begin();
    inDdl = true;
    try {
      statement.run();
      return true;
    } catch (StaleCatalogException e) {
      if (effects != nesting.nestedEffects()) {
        throw e;
      }
      open.statements().rollbackTo(start);
      rollBackTo(position);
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
      open.statements().release(start);
    }
  }

  /// The running DDL statement has taken these locks. It runs again if the catalog has changed
  /// meanwhile.
  void lockedForDdl(List<LockRequest> taken) {
    if (!taken.isEmpty() && catalogStore.latest().version() > draft().base().version()) {
      if (canMoveWithoutRefresh() || mayMoveSnapshot()) {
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
      kv.open().reads().moveSnapshot(); // to see what the table's last writers committed
      kv.open().statements().begin();
    }
  }

  /// The objects that the running DDL statement has looked up since the last call.
  public Set<Long> takeRecentReads() {
    return draft().reads().takeRecent();
  }

  @Override
  public CatalogSnapshot committed() {
    return heldLease().snapshot();
  }

  /// Applies DDL in this transaction. `after` must be derived from [#catalog].
  public void change(CatalogSnapshot after, List<SchemaWork> work) {
    Transaction open = kv.open();
    after.changesSince(draft().catalog()).forEach(it -> shown.changes(it.descriptor().id()));
    catalogStore.change(open, draft(), after);
    schemaWork.addAll(work);
  }

  CatalogLease usableLease() {
    CatalogLease held = heldLease();
    catalogStore.requireUsable(held);
    return held;
  }

  CatalogLease heldLease() {
    CatalogLease held = lease;
    if (held == null) {
      held = presence.acquire(client.databaseId());
      lease = held;
      pinIfRepeatable();
    }
    return held;
  }

  @Override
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
      draft.setSerializable(characteristics.isolation() == IsolationLevel.SERIALIZABLE);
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

  @Override
  public @Nullable CatalogSnapshot catalogBefore() {
    return isChanged() ? draft().base() : null;
  }

  /// This transaction's last restart of a sequence, if there is one.
  public SchemaWork.@Nullable Restart restartOf(long sequenceId) {
    for (int i = schemaWork.size() - 1; i >= 0; i--) {
      if (schemaWork.get(i) instanceof SchemaWork.Restart restart
          && restart.sequence().id() == sequenceId) {
        return restart;
      }
    }
    return null;
  }

  /// Notes that a statement may write these tables, or keep a cursor on them.
  public void noteUse(Set<Long> tables) {
    if (isChanged()) {
      for (long id : tables) {
        present()
            .table(id)
            .ifPresent(table -> usedTables.add(List.of(id, (long) table.primary().id())));
      }
    }
  }

  long leasedCatalogVersion() {
    return heldLease().snapshot().version();
  }

  /// Whether this transaction created or truncated the table, no statement has used it since, and
  /// any rollback of the next statement would also undo the creation or truncation.
  public boolean isPrivateAndUnused(TableLayout table) {
    CatalogSnapshot committed = catalogBefore();
    int primary = table.primary().indexId();
    Predicate<CatalogSnapshot> lacksIt =
        catalog -> catalog.table(table.tableId()).flatMap(it -> it.findIndex(primary)).isEmpty();
    return committed != null
        && lacksIt.test(committed)
        && (saved == null || lacksIt.test(saved.changed()))
        && table.indexes().stream().allMatch(index -> index.state().isPublic())
        && !usedTables.contains(List.of(table.tableId(), (long) primary));
  }

  Savepoints.Mark mark() {
    CatalogDraft.Mark older = saved;
    Position position = position();
    saved = position.draft();
    return new Savepoints.Mark() {
      @Override
      public void rollBack() {
        rollBackTo(position);
        saved = position.draft();
      }

      @Override
      public void release() {
        saved = older;
      }
    };
  }

  private Position position() {
    return new Position(draft == null ? null : draft.mark(), schemaWork.size());
  }

  private void rollBackTo(Position position) {
    if (draft != null) {
      draft.rollBackTo(position.draft());
    }
    schemaWork = new ArrayList<>(schemaWork.subList(0, position.work()));
  }

  List<SchemaWork> work() {
    return List.copyOf(schemaWork);
  }

  /// Adds work that may still write, or fail the commit, when a transaction with DDL commits.
  public void beforeDdlCommit(Runnable work) {
    beforeCommit.add(work);
  }

  void beforeCommit() {
    beforeCommit.forEach(Runnable::run);
  }

  /// Writes the transaction's DDL for its commit. Returns null if there is none.
  @Nullable CatalogCommit write() {
    if (!isChanged()) {
      return null;
    }
    CatalogCommit written = catalogStore.write(kv.open(), draft());
    shown.commitsChanges();
    return written;
  }

  void forgetAttempt() {
    pastCatalog = null;
    saved = null;
    atStatementStart = null;
    releaseLease();
    draft = null;
    schemaWork.clear();
    usedTables.clear();
  }
}
