package io.massifdb.ddl.lease;

import io.massifdb.kvapi.Timestamp;

/**
 * An unbroken right of this node to use the catalog: extended while it is renewed in time, replaced
 * by another one after a gap, so that what began before a gap ends with it. Thread-safe.
 */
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

  /** Whether the oracle has passed its end, and another lease has taken its place. */
  public boolean hasEnded() {
    return ended;
  }

  /** Whether it has some time left by the node's own clock. */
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
