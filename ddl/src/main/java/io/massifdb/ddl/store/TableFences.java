package io.massifdb.ddl.store;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.CatalogLeaseRegistry;
import io.massifdb.ddl.lease.CatalogLeaseRegistry.Fence;
import io.massifdb.ddl.lease.FenceEntries;
import io.massifdb.ddl.lease.FenceEntries.FenceEntry;
import io.massifdb.ddl.lease.StaleCatalogException;
import io.massifdb.ddl.lease.TableFence;
import io.massifdb.ddl.lease.Waits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises, renews and removes this node's fences, and waits at those of other transactions. Only a
/// cluster that may have nodes before format version 9 uses fences. Thread-safe.
final class TableFences {
  private static final Logger LOG = LoggerFactory.getLogger(TableFences.class);

  private static final Duration FENCE_WAIT = Duration.ofSeconds(30);

  /// How long the owner of a fence waits at an older fence, whose owner may be waiting for it.
  /// Every cycle of such waits has a youngest fence, so this breaks every cycle.
  private static final Duration YOUNGER_WAIT = Duration.ofSeconds(5);

  /// How long a transaction waits at one fence while another change waits for it. The two fences
  /// most likely belong to one change, and the transaction's lease will expire anyway.
  private static final Duration HOLDER_WAIT = Duration.ofSeconds(1);

  private final TransactionCoordinator transactions;
  private final FenceEntries fences;
  private final Clock clock;
  private final Waits waits;
  private final Scheduler scheduler;
  private final CatalogLeaseRegistry book;
  private final CatalogCache cache;
  private final LeaseRenewal renewal;
  private final CatalogBroadcast broadcast;

  private final Set<TableFence> ownFences = ConcurrentHashMap.newKeySet();

  TableFences(
      TransactionCoordinator transactions,
      MetaEntries entries,
      Clock clock,
      Scheduler scheduler,
      CatalogLeaseRegistry book,
      CatalogCache cache,
      LeaseRenewal renewal,
      CatalogBroadcast broadcast) {
    this.transactions = transactions;
    this.fences = new FenceEntries(entries);
    this.clock = clock;
    this.waits = new Waits(clock);
    this.scheduler = scheduler;
    this.book = book;
    this.cache = cache;
    this.renewal = renewal;
    this.broadcast = broadcast;
  }

  void touch(CatalogLease lease, Set<Long> tables, Runnable cancelled) {
    while (true) {
      switch (book.touch(lease, tables)) {
        case CatalogLeaseRegistry.Touch.Done _ -> {
          return;
        }
        case CatalogLeaseRegistry.Touch.Lapsed _ -> renewal.awaitRefresh(cancelled);
        case CatalogLeaseRegistry.Touch.Fenced fenced ->
            waitOutside(fenced.tableId(), lease, tables, cancelled);
      }
    }
  }

  /// Waits as long as the fence on this table is what blocks the transaction.
  private void waitOutside(long table, CatalogLease lease, Set<Long> tables, Runnable cancelled) {
    long started = clock.monotonicNanos();
    long lastLook = started;
    try (var _ = Work.waits().forTables(TableWait.Kind.USE, Set.of(table), 0, clock)) {
      while (book.touch(lease, tables) instanceof CatalogLeaseRegistry.Touch.Fenced fenced
          && fenced.tableId() == table) {
        var _ = waits.await(fenced.change(), Waits.SLICE);
        cancelled.run();
        long waited = clock.monotonicNanos() - started;
        if ((waited >= YOUNGER_WAIT.toNanos() && book.hasFenceAfter(lease, fenced.nonce()))
            || (waited >= HOLDER_WAIT.toNanos() && book.blocksChange(lease))) {
          throw new StaleCatalogException("a table is being changed by another transaction", table);
        }
        if (clock.monotonicNanos() - lastLook >= Waits.PATIENCE.toNanos()) {
          recheck(table, fenced.nonce());
          lastLook = clock.monotonicNanos();
        }
      }
    }
  }

  /// Checks a long-standing fence against the system range. This node may have missed its removal,
  /// or its owner may have died.
  private void recheck(long tableId, long nonce) {
    FenceEntry entry = fences.get(tableId);
    boolean gone = entry == null || entry.nonce() != nonce;
    if (entry != null && !gone && !transactions.now().isBefore(entry.deadline())) {
      gone = fences.remove(tableId, entry);
    }
    if (gone) {
      // Load whatever its owner committed before lifting it.
      var _ = cache.loadNewest();
      book.lift(nonce);
    }
  }

  TableFence fence(Set<Long> tables, CatalogLease owner, Runnable cancelled) {
    Timestamp now = transactions.now();
    TableFence fence = new TableFence(new FenceEntry(now.value(), renewal.later(now)));
    ownFences.add(fence);
    try (var _ = Work.waits().forTables(TableWait.Kind.FENCE, tables, 0, clock)) {
      for (long table : new TreeSet<>(tables)) {
        take(table, fence, owner, cancelled);
        book.fence(table, new Fence(fence.nonce(), owner));
      }
      broadcast.askAll(CatalogMessage.fence(fence.nonce(), tables), owner, cancelled);
      return fence;
    } catch (RuntimeException e) {
      release(fence);
      throw e;
    }
  }

  private void take(long table, TableFence fence, CatalogLease owner, Runnable cancelled) {
    long started = clock.monotonicNanos();
    for (Timestamp now = new Timestamp(fence.nonce()); ; now = transactions.now()) {
      fence.changing.lock();
      try {
        if (fences.take(table, fence.entry(), now)) {
          fence.tables().add(table);
          return;
        }
      } finally {
        fence.changing.unlock();
      }
      cancelled.run();
      if (book.hasTouched(owner)) {
        // The other change may be waiting for us.
        throw new StaleCatalogException("a table is being changed by another transaction", table);
      }
      if (clock.monotonicNanos() - started > FENCE_WAIT.toNanos()) {
        throw new SqlException(
            SqlState.LOCK_NOT_AVAILABLE, "timed out waiting for another change of the table");
      }
      waits.pause();
    }
  }

  void release(TableFence fence) {
    stopRenewing(fence);
    book.lift(fence.nonce());
    try {
      remove(fence);
      broadcast.tellAll(CatalogMessage.lift(fence.nonce()));
    } catch (RuntimeException e) {
      LOG.debug("a fence stays until its deadline: tables={}", fence.tables(), e);
    }
  }

  void stopRenewing(TableFence fence) {
    ownFences.remove(fence);
  }

  private void remove(TableFence fence) {
    fence.changing.lock();
    try {
      for (long table : fence.tables()) {
        var _ = fences.remove(table, fence.entry());
      }
    } finally {
      fence.changing.unlock();
    }
  }

  void prolongAll() {
    ownFences.forEach(this::prolong);
  }

  private void prolong(TableFence fence) {
    FenceEntry present = fence.entry();
    FenceEntry longer = new FenceEntry(fence.nonce(), renewal.later(transactions.now()));
    fence.changing.lock();
    try {
      for (long table : fence.tables()) {
        if (!fences.prolong(table, present, longer)) {
          ownFences.remove(fence); // broken, so its change cannot commit
          return;
        }
      }
      fence.prolonged(longer);
    } finally {
      fence.changing.unlock();
    }
  }

  /// Lifts the fences of a committed change here, and removes their entries in the background.
  CompletableFuture<Void> removeAll(List<TableFence> held) {
    for (TableFence fence : held) {
      stopRenewing(fence);
      book.lift(fence.nonce());
    }
    CompletableFuture<Void> removed = new CompletableFuture<>();
    if (held.isEmpty()) {
      removed.complete(null);
      return removed;
    }
    scheduler.spawn(
        "catalog-fence",
        () -> {
          try {
            held.forEach(this::remove);
          } catch (RuntimeException e) {
            LOG.debug("fences stay until their deadline", e);
          } finally {
            removed.complete(null);
          }
        });
    return removed;
  }
}
