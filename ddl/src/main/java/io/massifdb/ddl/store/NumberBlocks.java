package io.massifdb.ddl.store;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Key;
import java.util.concurrent.locks.ReentrantLock;

/// Allocates cluster-wide unique numbers, which it reserves from a counter in blocks. Numbers of
/// different nodes are not ordered, and a restart leaves a gap. Thread-safe.
public final class NumberBlocks {
  private final MetaEntries entries;
  private final Key key;
  private final long blockSizeMax;
  private final ReentrantLock lock = new ReentrantLock();
  private long blockSize;
  private long next;
  private long end;

  NumberBlocks(MetaEntries entries, Key key, long blockSize) {
    this(entries, key, blockSize, blockSize);
  }

  /// Each block is twice the one before, up to the maximum.
  public NumberBlocks(MetaEntries entries, Key key, long blockSize, long blockSizeMax) {
    this.blockSizeMax = blockSizeMax;
    this.entries = entries;
    this.key = key;
    this.blockSize = blockSize;
  }

  /// Returns the next number, starting at 1. It waits for one consensus round per block.
  public long next() {
    lock.lock();
    try {
      if (next == end) {
        takeBlock();
      }
      return ++next;
    } finally {
      lock.unlock();
    }
  }

  private void takeBlock() {
    while (true) {
      byte[] present = entries.get(key);
      long taken = present == null ? 0 : CatalogKeys.longValue(present);
      // After a lost reply, rereading cannot show which node got the block, so a new one is taken.
      if (entries.compareAndSetOnce(key, present, CatalogKeys.longBytes(taken + blockSize))) {
        next = taken;
        end = taken + blockSize;
        blockSize = Math.min(2 * blockSize, blockSizeMax);
        return;
      }
    }
  }
}
