package io.massifdb.ddl.lease;

import io.massifdb.kvapi.Timestamp;

/// One uninterrupted lease of this node on the catalog. It is extended while it is renewed in time.
/// After a gap a new instance replaces it, so that transactions and locks from before the gap stay
/// expired. Thread-safe.
public final class NodeLease {
  private volatile Timestamp expiry;
  private volatile long usableUntilNanos;
  private volatile boolean ended;

  public NodeLease(Timestamp expiry, long usableUntilNanos) {
    this.usableUntilNanos = usableUntilNanos;
    this.expiry = expiry;
  }

  public Timestamp expiry() {
    return expiry;
  }

  /// Whether the oracle has passed its expiry and a new lease has replaced it.
  public boolean hasEnded() {
    return ended;
  }

  /// Whether it is still valid by the node's own clock.
  public boolean isUsable(long monotonicNanos) {
    return !ended && monotonicNanos - usableUntilNanos < 0;
  }

  public void requireUsable(long monotonicNanos) {
    if (!isUsable(monotonicNanos)) {
      throw new StaleCatalogException("the catalog lease of the node ended meanwhile");
    }
  }

  public void end() {
    ended = true;
  }

  void extendTo(Timestamp until, long untilNanos) {
    usableUntilNanos = untilNanos;
    expiry = Timestamp.max(expiry, until);
  }
}
