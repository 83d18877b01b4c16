package io.massifdb.txnlayer;

import io.massifdb.kvapi.KeySpans;
import org.jspecify.annotations.Nullable;

/// The chunks of a scan, fetched on demand. Confined to the transaction's thread.
public interface ScanCursor extends AutoCloseable {
  /// The next chunk (perhaps without rows), or null at the end. Blocks.
  default @Nullable ScanChunk next() {
    return next(0);
  }

  /// Like [#next()], but reads and locks at most `rowsMax` further rows; 0 means no limit.
  @Nullable ScanChunk next(long rowsMax);

  /// Returns how many rows the ranges have visited so far.
  long visited();

  /// Returns the spans that later chunks would read. Returns null if there are none, or if the scan
  /// has yet to deliver rows of other spans.
  default @Nullable KeySpans unread() {
    return null;
  }

  /// Ends the scan. The commit still validates what was fetched.
  @Override
  void close();
}
