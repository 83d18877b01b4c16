package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.StaleCatalogException;
import io.massifdb.ddl.lease.TableFence;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.ddl.store.CatalogDraft;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.backend.ShownTransaction;
import io.massifdb.sqlengine.backend.TableMode;
import io.massifdb.sqlengine.schemachange.SchemaWork;
import io.massifdb.sqlengine.transaction.SessionTransaction.Committed;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link SessionTransaction} holds of the catalog: its lease, its own DDL, and the fences
 * around the tables that it changes.
 */
public final class TransactionSchema {
  private final CatalogStore catalogStore;
  private final ShownTransaction shown;
  private @Nullable CatalogLease lease;

  /** From the first DDL on. Its base is the lease's snapshot. */
  private @Nullable CatalogDraft draft;

  private boolean inDdl;

  /** Around tables that it changes. */
  private List<TableFence> fences = new ArrayList<>();

  /** Tables that statements have used since the first DDL, each with its primary index's id. */
  private final Set<List<Long>> usedTables = new HashSet<>();

  private List<SchemaWork> schemaWork = new ArrayList<>();

  /** How far its DDL had come at a savepoint. */
  record Mark(CatalogDraft.@Nullable Mark draft, int work) {}

  TransactionSchema(CatalogStore catalogStore, ShownTransaction shown) {
    this.catalogStore = catalogStore;
    this.shown = shown;
  }

  CatalogSnapshot catalog() {
    if (draft == null) {
      return heldLease().snapshot();
    }
    return inDdl ? draft.recording() : draft.catalog();
  }

  boolean hasLease() {
    return lease != null;
  }

  void releaseLease() {
    CatalogLease held = lease;
    lease = null;
    if (held != null) {
      held.close();
    }
  }

  void touch(Set<Long> tables, TableMode.ByTable modes, Runnable cancelled) {
    CatalogLease held = heldLease();
    shown.wants(modes);
    catalogStore.touch(held, tables, cancelled);
    shown.uses(tables, modes, held.snapshot().version());
  }

  boolean fence(Set<Long> tables, Runnable cancelled) {
    Set<Long> wanted = new TreeSet<>(tables);
    fences.forEach(fence -> wanted.removeAll(fence.tables()));
    if (wanted.isEmpty()) {
      return false;
    }
    shown.fences(wanted);
    fences.add(catalogStore.fence(wanted, heldLease(), cancelled));
    shown.uses(wanted, _ -> TableMode.ACCESS_EXCLUSIVE, heldLease().snapshot().version());
    return true;
  }

  /** Moves on to the newest catalog, unless that conflicts with the transaction's own DDL. */
  void followCommits() {
    if (lease == null) {
      return;
    }
    if (!isChanged()) {
      draft = null; // what earlier statements read need not hold at READ COMMITTED
    }
    CatalogSnapshot newest = catalogStore.latest();
    if (draft == null || draft.conflictWith(newest).isEmpty()) {
      advance(newest);
    }
  }

  void runDdl(Runnable statement, boolean mayMove, Supplier<Transaction> open) {
    boolean first = draft == null;
    CatalogSnapshot base = draft().base();
    if (mayMove && first) {
      catalogStore.catchUp(open.get());
    }
    CatalogSnapshot newest = catalogStore.latest();
    if (mayMove && newest.version() > base.version()) {
      requireNoConflict(newest);
      open.get().moveSnapshot(); // rows must not be older than their descriptors
      advance(newest);
    }
    open.get().beginStatement();
    inDdl = true;
    try {
      statement.run();
    } finally {
      inDdl = false;
    }
  }

  void change(Transaction open, CatalogSnapshot after, List<SchemaWork> work) {
    after.changesSince(draft().catalog()).forEach(it -> shown.changes(it.descriptor().id()));
    catalogStore.change(open, draft(), after);
    schemaWork.addAll(work);
  }

  CatalogLease heldLease() {
    CatalogLease held = lease;
    if (held == null) {
      held = catalogStore.acquire();
      lease = held;
    }
    return held;
  }

  Timestamp limit(CatalogLease held) {
    Timestamp limit = held.expiry();
    for (TableFence fence : fences) {
      limit = Timestamp.min(limit, fence.deadline());
    }
    return limit;
  }

  private void advance(CatalogSnapshot newest) {
    CatalogLease held = heldLease();
    if (newest.version() > held.snapshot().version() && held.advance(newest) && draft != null) {
      draft.rebase(newest);
    }
  }

  /** Whether {@link #catalog} is the transaction's own, so that plans cannot be shared. */
  public boolean hasOwnSchemaChanges() {
    return inDdl || isChanged();
  }

  boolean isChanged() {
    return draft != null && draft.hasChanges();
  }

  private CatalogDraft draft() {
    if (draft == null) {
      draft = catalogStore.draft(heldLease().snapshot());
    }
    return draft;
  }

  /** Fails the transaction early if a commit that this node knows of conflicts with its DDL. */
  public void requireNoConflict() {
    requireNoConflict(catalogStore.latest());
  }

  private void requireNoConflict(CatalogSnapshot newest) {
    StaleCatalogException conflict = draft().conflictWith(newest).orElse(null);
    if (conflict != null) {
      throw conflict;
    }
  }

  /** The catalog without this transaction's DDL; null when it has changed nothing. */
  public @Nullable CatalogSnapshot catalogBefore() {
    return isChanged() ? draft().base() : null;
  }

  /** This transaction's last restart of a sequence, if there is one. */
  public SchemaWork.@Nullable Restart restartOf(long sequenceId) {
    for (int i = schemaWork.size() - 1; i >= 0; i--) {
      if (schemaWork.get(i) instanceof SchemaWork.Restart restart
          && restart.sequence.id() == sequenceId) {
        return restart;
      }
    }
    return null;
  }

  /** A statement may write these tables, or keep a cursor on them. */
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

  CatalogCommit write(Transaction open) {
    return catalogStore.write(open, draft());
  }

  Committed committed(@Nullable CatalogCommit written) {
    Committed committed = new Committed(written, List.copyOf(schemaWork), fences);
    if (written != null) {
      fences = new ArrayList<>(); // they stand until the change is published
    }
    return committed;
  }

  /** It may yet commit: what it holds is held until it cannot any more. */
  void fateIsUnknown() {
    CatalogLease held = lease;
    if (held != null) {
      held.abandon();
    }
    fences.forEach(catalogStore::forsake);
    fences = new ArrayList<>();
  }

  void forget() {
    fences.forEach(catalogStore::release);
    fences = new ArrayList<>();
    releaseLease();
    draft = null;
    schemaWork.clear();
    usedTables.clear();
  }
}
