package io.massifdb.txnlayer;

import org.jspecify.annotations.Nullable;

/** The chunks of a scan, fetched on demand. Confined to the transaction's thread. */
public interface ScanCursor extends AutoCloseable {
  /** The next chunk (perhaps without rows), or null at the end. Blocks. */
  default @Nullable ScanChunk next() {
    return next(0);
  }

  /** The same, but no more rows than these are read and locked anew; 0 means no limit. */
  @Nullable ScanChunk next(long rowsMax);

  /** Rows that the ranges have looked at for the chunks so far. */
  long visited();

  /** What was fetched so far stays validated at commit. */
  @Override
  void close();
}
