package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/// Spans of one range that any thread can read for a scan.
///
/// @param rowLimit how many rows are worth reading; 0 means all
public record ScanPart(KeySpans spans, View view, long rowLimit, Reader reader) {
  /// What a scan sees: a snapshot, and its transaction's writes up to a sequence number.
  public record View(Timestamp snapshot, int lastWrite) {}

  /// Reads within the part's spans.
  public interface Reader {
    /// Returns the first page of the spans, or null if the scan must read that page itself.
    @Nullable Answer read(KeySpans spans, long rowLimit);
  }

  /// Prepares parts on the transaction's thread.
  public interface Source {
    /// Returns a part that begins where the spans do. It may end earlier.
    ScanPart partOf(KeySpans spans);
  }
}
