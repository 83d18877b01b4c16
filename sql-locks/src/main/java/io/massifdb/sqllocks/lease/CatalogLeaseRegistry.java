package io.massifdb.sqllocks.lease;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Tracks this node's use of the catalog: the newest version, the node's lease, and the leases of
/// running transactions. It is passive; `CatalogStore` talks to the other nodes. Thread-safe.
public final class CatalogLeaseRegistry {
  private final Clock clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<CatalogLease> open = new HashSet<>();
  private final Set<CatalogLease> abandoned = new HashSet<>();
  private volatile CatalogSnapshot current = CatalogSnapshot.empty();
  private NodeLease node;

  /// The oracle has ended all leases of this node that expire at or before this.
  private Timestamp evictedUntil = Timestamp.ZERO;

  public CatalogLeaseRegistry(Clock clock) {
    this.clock = clock;
    this.node = new NodeLease(Timestamp.ZERO, clock.monotonicNanos());
  }

  // ---- the catalog

  public CatalogSnapshot current() {
    return current;
  }

  /// Installs the version if it is newer.
  public void install(CatalogSnapshot snapshot) {
    lock.lock();
    try {
      if (snapshot.version() > current.version()) {
        current = snapshot;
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

  void release(CatalogLease lease) {
    lock.lock();
    try {
      open.remove(lease);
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
      abandoned.removeIf(lease -> !now.isBefore(lease.expiry()) && open.remove(lease));
    } finally {
      lock.unlock();
    }
  }
}
