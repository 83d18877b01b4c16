package io.massifdb.sqllocks.lock;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqllocks.lease.NodeLease;
import org.jspecify.annotations.Nullable;

/// Tells whether any transaction of the cluster may have got a lock in a strong mode since the
/// watch began. Unlike a weak lock it holds nobody up. Thread-safe.
///
/// Before its grant, a strong claim raises a barrier at every node that has a catalog lease. It
/// passes over a node only once the oracle is beyond that node's lease.
public final class BarrierWatch implements AutoCloseable {
  private final LocalLocks local;
  private final LockName name;
  private final NodeLease lease;
  private volatile boolean tripped;

  private BarrierWatch(LocalLocks local, LockName name, NodeLease lease) {
    this.local = local;
    this.name = name;
    this.lease = lease;
  }

  /// Returns null if the lock is held or wanted in a strong mode. Otherwise the node's catalog
  /// includes what its earlier holders committed.
  public static @Nullable BarrierWatch begin(LockManager locks, LockName name, NodeLease lease) {
    BarrierWatch watch = new BarrierWatch(locks.local, name, lease);
    return locks.local.addWatch(name, watch) ? watch : null;
  }

  void trip() {
    tripped = true;
  }

  /// Whether a timestamp that any later holder draws after its grant lies above this one, which
  /// must have been issued before the call.
  public boolean isQuietUpTo(Timestamp issued) {
    return !tripped && isWithinLease(issued);
  }

  private boolean isWithinLease(Timestamp issued) {
    return !lease.hasEnded() && issued.isBefore(lease.expiry());
  }

  /// Whether the watch can vouch for no new timestamp any more.
  public boolean hasEnded() {
    return !isQuietUpTo(Timestamp.ZERO);
  }

  @Override
  public void close() {
    tripped = true;
    local.removeWatch(name, this);
  }
}
