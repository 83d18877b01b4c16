package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.ScanFilter;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The reads of a [Transaction], and the snapshot at which they run.
public interface TransactionReads {
  /// Reads the keys in parallel, in the way that the specification names.
  FoundRows read(List<Key> keys, ReadSpec spec);

  /// Returns the value at the read timestamp, including the writes of earlier statements, or null
  /// if the key is absent.
  default byte @Nullable [] get(Key key) {
    return read(List.of(key), ReadSpec.PLAIN).value();
  }

  ScanCursor scan(ScanSpec spec);

  /// Reads the first page of each scan in one round. The scans neither lock nor see the running
  /// statement's writes. An entry is null if the caller must use [#scan] for it.
  List<@Nullable ScanPage> firstPages(List<ScanSpec> specs);

  /// Splits the spans at the range boundaries that this gateway knows, in key order.
  List<RangePart> parts(KeySpans spans);

  /// Adds to the read set the spans that another node read for this transaction at
  /// [Transaction#readTimestamp].
  ///
  /// @param filter what was taken from the spans; null for all that they hold
  void addReads(List<KeySpan> spans, @Nullable ScanFilter filter, boolean guard);

  /// Whether the commit validates a read of some key in the span.
  boolean validatesReadIn(KeySpan span);

  /// Runs plain reads that the commit does not validate, because no writer can change their
  /// outcome.
  <T> T withoutValidation(Supplier<T> reads);

  // ---- the snapshot

  /// Advances to a fresh read timestamp after validating the earlier reads there, if the isolation
  /// level allows it.
  void moveSnapshot();

  /// Advances to a fresh read timestamp between statements: always at READ COMMITTED, and at
  /// SERIALIZABLE if all reads are still valid there.
  void catchUp();

  /// Exports the current snapshot, without this transaction's writes, for
  /// `TransactionCoordinator.beginImported`. Except at READ COMMITTED, S is then fixed: anything
  /// that would have moved it is a conflict.
  ExportedSnapshot exportSnapshot();

  // ---- reading ahead

  /// Prefetches upcoming point reads in one round, so that they need no round trips of their own.
  /// It waits for no lock, and nothing counts as read yet. The answers last until the next
  /// statement begins.
  ///
  /// @return false if the prefetch failed, so that each read is sent by itself
  boolean readAhead(List<KeyRead> reads);

  /// Lets the next statement use the prefetched answers and, at READ COMMITTED, their snapshot. The
  /// client must have sent that statement before [#readAhead] was called.
  ///
  /// @return false if no answers are left
  boolean keepReadAhead();

  /// Discards the prefetched answers and releases the locks that no read has used.
  void endReadAhead();
}
