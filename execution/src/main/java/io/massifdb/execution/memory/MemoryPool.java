package io.massifdb.execution.memory;

import java.util.concurrent.atomic.AtomicLong;

/// The memory that all queries of a node share. Thread-safe.
public final class MemoryPool {
  private final long limitBytes;
  private final AtomicLong usedBytes = new AtomicLong();

  public MemoryPool(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /// Returns false, and reserves nothing, if the pool is exhausted.
  ///
  /// @param small true for a query that needs little; together these may exceed the limit by a
  ///   quarter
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
