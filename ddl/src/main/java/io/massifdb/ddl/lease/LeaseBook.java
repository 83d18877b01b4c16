package io.massifdb.ddl.lease;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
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

/**
 * What this node knows of the catalog and who uses it: the newest version, the leases of running
 * transactions with the tables that each has begun to use, and the fences around tables that are
 * being changed. It does nothing by itself; {@code CatalogStore} talks to the other nodes.
 *
 * <pre>
 * acquire   a transaction gets the newest version
 * touch     it begins to use tables: waits outside of a fence, refused when the newest version
 *           has other tables under these ids than its own
 * advance   it moves to a newer version in which the tables that it touched are the same
 * awaitIdle whoever changes tables waits here for the transactions that touched them before
 * </pre>
 *
 * <p>Transactions touch tables only until format version 9 is active, for the sake of older nodes.
 * From then on locks alone keep them apart. Thread-safe.
 */
public final class LeaseBook {
  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<CatalogLease> open = new HashSet<>();
  private final Set<CatalogLease> abandoned = new HashSet<>();
  private final Map<Long, Fence> fences = new HashMap<>();
  private volatile CatalogSnapshot current = CatalogSnapshot.empty();
  private NodeLease node;

  /** Completed, and replaced, when a lease or a fence goes. */
  private CompletableFuture<Void> changed = new CompletableFuture<>();

  /**
   * A table that nobody may begin to use but its owner.
   *
   * @param nonce of the change that it belongs to
   * @param owner the changing transaction's lease, null for one of another node
   */
  public record Fence(long nonce, @Nullable CatalogLease owner) {}

  public LeaseBook(Clock clock) {
    this.clock = clock;
    this.node = new NodeLease(Timestamp.ZERO, clock.monotonicNanos());
  }

  // ---- the catalog

  public CatalogSnapshot current() {
    return current;
  }

  /**
   * A newer version than the present one takes its place. Who uses a table that it changes is not
   * prolonged any more, even if whoever made the change died before asking for that.
   */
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

  /** The oldest version that anybody here may use. */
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

  /**
   * @param unbroken whether the lease of before had not ended when this one was written
   */
  public void renewed(Timestamp until, long untilNanos, boolean unbroken) {
    lock.lock();
    try {
      if (unbroken) {
        node.extendTo(until, untilNanos);
      } else {
        node.end();
        node = new NodeLease(until, untilNanos);
      }
    } finally {
      lock.unlock();
    }
  }

  // ---- leases of transactions

  /** Null while the node's lease has ended. */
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

  /** It stays among the open ones until {@link #forgetEnded}. */
  void abandon(CatalogLease lease) {
    lock.lock();
    try {
      abandoned.add(lease);
    } finally {
      lock.unlock();
    }
  }

  /** Abandoned leases go once their end has passed. */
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

  /** What came of {@link #touch}. */
  public sealed interface Touch {
    record Done() implements Touch {}

    /** The node's lease must be renewed first. */
    record Lapsed() implements Touch {}

    /** Another change has its hands on the table until the future is done. */
    record Fenced(long tableId, long nonce, CompletableFuture<Void> change) implements Touch {}
  }

  /** The transaction is about to use these tables. */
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

  /**
   * Whether the transaction uses another table of the fence. The change waits for its end anyway,
   * so keeping it out would only make the two wait for each other.
   */
  private boolean isInside(CatalogLease lease, Fence fence) {
    return lease.touched().stream()
        .map(fences::get)
        .anyMatch(it -> it != null && it.nonce() == fence.nonce());
  }

  /** Whether another's change waits for the end of the transaction. */
  public boolean holdsUpChange(CatalogLease lease) {
    lock.lock();
    try {
      return lease.touched().stream()
          .map(fences::get)
          .anyMatch(it -> it != null && it.owner() != lease);
    } finally {
      lock.unlock();
    }
  }

  /** Whether the transaction has a fence that was raised after the one of this nonce. */
  public boolean hasFenceAfter(CatalogLease lease, long nonce) {
    lock.lock();
    try {
      return fences.values().stream().anyMatch(it -> it.owner() == lease && it.nonce() > nonce);
    } finally {
      lock.unlock();
    }
  }

  /** Whether the transaction uses any table. */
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

  /** Whether the newest version has the same table under the id, or both have none. */
  private boolean isSame(CatalogLease lease, long tableId) {
    Optional<TableDescriptor> used = lease.snapshot().table(tableId);
    Optional<TableDescriptor> present = current.table(tableId);
    return used.isEmpty() || present.filter(used.get()::isStoredAs).isPresent();
  }

  /**
   * Waits until no transaction with an older version, other than {@code except}, has touched any of
   * the tables; those that have, have until {@code end}.
   *
   * @param now the oracle's; what ended before counts no more
   * @return false when time ran out
   */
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

  /** Nobody but the owner, and who is inside the fence, begins to use the table from now on. */
  public void fence(long tableId, Fence fence) {
    lock.lock();
    try {
      fences.put(tableId, fence);
    } finally {
      lock.unlock();
    }
  }

  /** The fences of a change go. */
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
