package io.massifdb.execution.memory;

import java.util.concurrent.atomic.AtomicLong;

/// The memory that all queries of a node share. Thread-safe.
public final class MemoryPool {
  private final long limitBytes;
  private final AtomicLong usedBytes = new AtomicLong();

  public MemoryPool(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /// False, and nothing changed, when the node has no more.
  ///
  /// @param small for a query that needs little: those have a quarter more among them
  boolean tryReserve(long bytes, boolean small) {
    if (usedBytes.addAndGet(bytes) - (small ? limitBytes / 4 : 0) <= limitBytes) {
      return true;
    }
    usedBytes.addAndGet(-bytes);
    return false;
  }

  void release(long bytes) {
    usedBytes.addAndGet(-bytes);
  }

  public long limitBytes() {
    return limitBytes;
  }

  public long usedBytes() {
    return usedBytes.get();
  }
}
