package io.massifdb.sqllocks.lease;

import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/// One uninterrupted lease of this node on the catalog. It is extended while it is renewed in time.
/// After a gap or an eviction a new instance replaces it, so that earlier transactions and locks
/// stay expired. Thread-safe.
public final class NodeLease {
  private final @Nullable NodeLease full;
  private volatile Timestamp expiry;
  private volatile long usableUntilNanos;
  private volatile boolean ended;
  private volatile boolean evicted;

  /// Creates a lease that only its expiry ends.
  public NodeLease(Timestamp expiry, long usableUntilNanos) {
    this(expiry, usableUntilNanos, null);
  }

  NodeLease(Timestamp expiry, long usableUntilNanos, @Nullable NodeLease full) {
    this.full = full;
    this.usableUntilNanos = usableUntilNanos;
    this.expiry = expiry;
  }

  public Timestamp expiry() {
    return expiry;
  }

  /// Returns the lease as it would be without evictions. Advisory locks last as long as that,
  /// because they protect effects that no timestamp orders.
  public NodeLease full() {
    return full == null ? this : full;
  }

  /// Whether the node has learned that the oracle has passed the expiry.
  public boolean hasEnded() {
    return ended;
  }

  /// Whether it is still valid by the node's own clock.
  public boolean isUsable(long monotonicNanos) {
    return !ended && monotonicNanos - usableUntilNanos < 0;
  }

  public void requireUsable(long monotonicNanos) {
    if (!isUsable(monotonicNanos)) {
      requireNotEvicted();
      throw new StaleCatalogException("the catalog lease of the node ended meanwhile");
    }
  }

  public void requireNotEvicted() {
    if (evicted) {
      throw new StaleCatalogException(
          "the node was silent for too long, and the cluster ended its transactions");
    }
  }

  /// Moves the expiry back to the eviction's timestamp (R13).
  void evictAt(Timestamp at) {
    expiry = Timestamp.min(expiry, at);
    evicted = true;
    ended = true;
  }

  public void end() {
    ended = true;
  }

  void extendTo(Timestamp until, long untilNanos) {
    usableUntilNanos = untilNanos;
    expiry = Timestamp.max(expiry, until);
  }
}
