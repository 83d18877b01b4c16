package io.massifdb.ddl.lease;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Tracks this node's use of the catalog: the newest version, the leases of running transactions
/// with the tables that each has begun to use, and the fences around tables that are being changed.
/// It is passive; `CatalogStore` talks to the other nodes.
///
/// ```
/// acquire   a transaction gets the newest version
/// touch     it begins to use tables: waits outside of a fence, refused when the newest version
///           has other tables under these ids than its own
/// advance   it moves to a newer version in which the tables that it touched are the same
/// awaitIdle whoever changes tables waits here for the transactions that touched them before
/// ```
///
/// Transactions touch tables only until format version 9 is active, for the sake of older nodes.
/// From then on locks alone keep them apart. Thread-safe.
public final class CatalogLeaseRegistry {
  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<CatalogLease> open = new HashSet<>();
  private final Set<CatalogLease> abandoned = new HashSet<>();
  private final Map<Long, Fence> fences = new HashMap<>();
  private volatile CatalogSnapshot current = CatalogSnapshot.empty();
  private NodeLease node;

  /// The oracle has ended all leases of this node that expire at or before this.
  private Timestamp evictedUntil = Timestamp.ZERO;

  /// Completed and replaced whenever a lease or a fence is removed.
  private CompletableFuture<Void> changed = new CompletableFuture<>();

  /// Marks a table that only the fence's owner may begin to use.
  ///
  /// @param nonce identifies the schema change
  /// @param owner the lease of the changing transaction; null if that runs on another node
  public record Fence(long nonce, @Nullable CatalogLease owner) {}

  public CatalogLeaseRegistry(Clock clock) {
    this.clock = clock;
    this.node = new NodeLease(Timestamp.ZERO, clock.monotonicNanos());
  }

  // ---- the catalog

  public CatalogSnapshot current() {
    return current;
  }

  /// Installs the version if it is newer. The leases of transactions that use a changed table are
  /// no longer extended, even if the node that made the change died before it could ask for that.
  public void install(CatalogSnapshot snapshot) {
    lock.lock();
    try {
      if (snapshot.version() > current.version()) {
        current = snapshot;
        for (CatalogLease lease : open) {
          if (!lease.touched().stream().allMatch(table -> isSame(lease, table))) {
            lease.endBy(node.expiry());
          }
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /// Returns the oldest version that any transaction on this node may use.
  public long oldestInUse() {
    lock.lock();
    try {
      long oldest = current.version();
      for (CatalogLease lease : open) {
        oldest = Math.min(oldest, lease.snapshot().version());
      }
      return oldest;
    } finally {
      lock.unlock();
    }
  }

  // ---- the node's lease

  public NodeLease node() {
    lock.lock();
    try {
      return node;
    } finally {
      lock.unlock();
    }
  }

  private boolean isUsable() {
    return node.isUsable(clock.monotonicNanos());
  }

  /// How the node's previous lease stood when the next one was written.
  public enum Previous {
    VALID,
    /// Only its [NodeLease#full] lease was still valid.
    EVICTED,
    EXPIRED
  }

  /// Extends or replaces the node's lease. Returns false, and changes nothing, if an eviction has
  /// overtaken the renewal.
  public boolean renewed(Timestamp until, long untilNanos, Previous previous) {
    lock.lock();
    try {
      if (!until.isAfter(evictedUntil) || (previous == Previous.VALID && node.hasEnded())) {
        return false;
      }
      NodeLease full = node.full();
      if (previous == Previous.EXPIRED) {
        full.end();
        full = new NodeLease(until, untilNanos);
      } else {
        full.extendTo(until, untilNanos);
      }
      if (previous == Previous.VALID) {
        node.extendTo(until, untilNanos);
      } else {
        node.end();
        node = new NodeLease(until, untilNanos, full);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Applies an eviction of this node, and returns whether that ended its lease.
  ///
  /// A lease that was extended beyond the eviction goes on. No other node counts it as ended, and
  /// the ranges would still accept a commit that is in flight under it.
  public boolean evicted(Eviction eviction) {
    lock.lock();
    try {
      evictedUntil = Timestamp.max(evictedUntil, eviction.until());
      boolean ends =
          !node.hasEnded()
              && node.expiry().isAfter(Timestamp.ZERO)
              && !node.expiry().isAfter(eviction.until());
      if (ends) {
        node.evictAt(eviction.at());
      }
      return ends;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the earliest expiry of a new lease that no known eviction ends.
  public Timestamp earliestExpiry() {
    lock.lock();
    try {
      return Timestamp.ofMillis(evictedUntil.millis() + 1);
    } finally {
      lock.unlock();
    }
  }

  /// Ends the node's lease unless a transaction holds it, or may still commit under it.
  public boolean endIfUnused() {
    lock.lock();
    try {
      if (open.isEmpty()) {
        node.end();
        node.full().end();
      }
      return open.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  // ---- leases of transactions

  /// Returns null if the node's lease has expired.
  public @Nullable CatalogLease tryAcquire() {
    lock.lock();
    try {
      if (!isUsable()) {
        return null;
      }
      CatalogLease lease = new CatalogLease(this, current, node);
      open.add(lease);
      return lease;
    } finally {
      lock.unlock();
    }
  }

  boolean advance(CatalogLease lease, CatalogSnapshot newer) {
    lock.lock();
    try {
      for (long table : lease.touched()) {
        TableDescriptor used = lease.snapshot().table(table).orElse(null);
        if (used != null
            && newer.table(table).filter(it -> ChangedTables.isSame(used, it)).isEmpty()) {
          return false;
        }
      }
      lease.moveTo(newer);
      signal();
      return true;
    } finally {
      lock.unlock();
    }
  }

  void release(CatalogLease lease) {
    lock.lock();
    try {
      open.remove(lease);
      signal();
    } finally {
      lock.unlock();
    }
  }

  /// The lease stays open until [#forgetEnded] removes it.
  void abandon(CatalogLease lease) {
    lock.lock();
    try {
      abandoned.add(lease);
    } finally {
      lock.unlock();
    }
  }

  /// Removes the abandoned leases that have expired.
  public void forgetEnded(Timestamp now) {
    lock.lock();
    try {
      if (abandoned.removeIf(lease -> !now.isBefore(lease.expiry()) && open.remove(lease))) {
        signal();
      }
    } finally {
      lock.unlock();
    }
  }

  private void signal() {
    CompletableFuture<Void> done = changed;
    changed = new CompletableFuture<>();
    done.complete(null);
  }

  // ---- tables

  /// The result of [#touch].
  public sealed interface Touch {
    record Done() implements Touch {}

    /// The node's lease must be renewed first.
    record Lapsed() implements Touch {}

    /// Another transaction is changing the table. Try again when the future completes.
    record Fenced(long tableId, long nonce, CompletableFuture<Void> change) implements Touch {}
  }

  /// Records that the transaction is about to use these tables, if it may.
  public Touch touch(CatalogLease lease, Set<Long> tables) {
    lock.lock();
    try {
      if (lease.touched().containsAll(tables)) {
        return new Touch.Done();
      }
      if (lease.node() != node) {
        throw new StaleCatalogException("the catalog lease of the node ended meanwhile");
      }
      if (!isUsable()) {
        return new Touch.Lapsed();
      }
      for (long table : tables) {
        Fence fence = fences.get(table);
        if (fence != null
            && fence.owner() != lease
            && !lease.touched().contains(table)
            && !isInside(lease, fence)) {
          return new Touch.Fenced(table, fence.nonce(), changed);
        }
      }
      if (lease.snapshot().version() != current.version()) {
        for (long table : tables) {
          requireSame(lease, table);
        }
      }
      lease.touched().addAll(tables);
      return new Touch.Done();
    } finally {
      lock.unlock();
    }
  }

  /// Whether the transaction already uses another table of the same change. That change waits for
  /// it anyway, so blocking it would deadlock.
  private boolean isInside(CatalogLease lease, Fence fence) {
    return lease.touched().stream()
        .map(fences::get)
        .anyMatch(it -> it != null && it.nonce() == fence.nonce());
  }

  /// Whether another transaction's schema change is waiting for this transaction to end.
  public boolean blocksChange(CatalogLease lease) {
    lock.lock();
    try {
      return lease.touched().stream()
          .map(fences::get)
          .anyMatch(it -> it != null && it.owner() != lease);
    } finally {
      lock.unlock();
    }
  }

  /// Whether the transaction owns a fence that was raised after the one with this nonce.
  public boolean hasFenceAfter(CatalogLease lease, long nonce) {
    lock.lock();
    try {
      return fences.values().stream().anyMatch(it -> it.owner() == lease && it.nonce() > nonce);
    } finally {
      lock.unlock();
    }
  }

  public boolean hasTouched(CatalogLease lease) {
    lock.lock();
    try {
      return !lease.touched().isEmpty();
    } finally {
      lock.unlock();
    }
  }

  private void requireSame(CatalogLease lease, long tableId) {
    if (!lease.touched().contains(tableId) && !isSame(lease, tableId)) {
      throw new StaleCatalogException("a table was changed by another transaction", tableId);
    }
  }

  /// Whether the table is unchanged in the newest version, or unknown to the lease's version.
  private boolean isSame(CatalogLease lease, long tableId) {
    Optional<TableDescriptor> used = lease.snapshot().table(tableId);
    Optional<TableDescriptor> present = current.table(tableId);
    return used.isEmpty() || present.filter(used.get()::isStoredAs).isPresent();
  }

  /// Waits until no transaction with an older version, other than `except`, has touched any of the
  /// tables. It caps the leases of such transactions at `end`.
  ///
  /// @param now an oracle timestamp; leases that expired before it are ignored
  /// @return false on timeout
  public boolean awaitIdle(
      Set<Long> tables,
      long olderThan,
      @Nullable CatalogLease except,
      Timestamp now,
      Timestamp end,
      Duration patience)
      throws InterruptedException {
    long deadline = clock.monotonicNanos() + patience.toNanos();
    while (true) {
      CompletableFuture<Void> change;
      lock.lock();
      try {
        List<CatalogLease> users = users(tables, olderThan, except, now);
        if (users.isEmpty()) {
          return true;
        }
        users.forEach(lease -> lease.endBy(end));
        change = changed;
      } finally {
        lock.unlock();
      }
      long left = deadline - clock.monotonicNanos();
      if (left <= 0 || !clock.await(change, Duration.ofNanos(left))) {
        return false;
      }
    }
  }

  private List<CatalogLease> users(
      Set<Long> tables, long olderThan, @Nullable CatalogLease except, Timestamp now) {
    List<CatalogLease> users = new ArrayList<>();
    for (CatalogLease lease : open) {
      if (lease != except
          && lease.snapshot().version() < olderThan
          && now.isBefore(lease.expiry())
          && tables.stream().anyMatch(lease.touched()::contains)) {
        users.add(lease);
      }
    }
    return users;
  }

  // ---- fences

  /// From now on only the fence's owner, and transactions that use another table of the same
  /// change, may begin to use the table.
  public void fence(long tableId, Fence fence) {
    lock.lock();
    try {
      fences.put(tableId, fence);
    } finally {
      lock.unlock();
    }
  }

  /// Removes all fences of a schema change.
  public void lift(long nonce) {
    lock.lock();
    try {
      if (fences.values().removeIf(fence -> fence.nonce() == nonce)) {
        signal();
      }
    } finally {
      lock.unlock();
    }
  }
}
