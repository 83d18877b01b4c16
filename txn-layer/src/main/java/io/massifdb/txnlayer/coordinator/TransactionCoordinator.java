package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.InternalTransactions;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.PreparedRecords;
import io.massifdb.txnlayer.RecentTime;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionOutcome;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.ingest.Ingester;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Begins transactions at this gateway. Thread-safe.
public interface TransactionCoordinator extends InternalTransactions {
  /// Begins a transaction. Its begin timestamp is allocated only when it first accesses data (F15).
  Transaction begin(IsolationLevel isolation, boolean readOnly);

  /// A read-only transaction at a chosen time, `AS OF SYSTEM TIME` (F16).
  ///
  /// @throws IllegalArgumentException when `millis` is not below the oracle's present
  Transaction beginAsOf(long millis);

  /// Like [#beginAsOf(long)]. `chosen` computes the snapshot's millisecond from that of the
  /// present. It may be called twice: with the estimate of [#recentTime], and then with a fresh
  /// timestamp.
  Transaction beginAsOf(LongUnaryOperator chosen);

  /// Begins a read-only transaction at a snapshot that any gateway has exported. Returns empty if
  /// the exporter has ended, or if AS OF SYSTEM TIME would refuse the timestamp, since a client may
  /// have made it up.
  Optional<Transaction> beginImported(ExportedSnapshot snapshot);

  /// Returns the outcome of a transaction whose coordinator or connection was lost. The call aborts
  /// a transaction that has not committed, so the answer is final. Blocks.
  TransactionOutcome outcome(TransactionToken token);

  PreparedRecords prepared();

  /// Writes sorted entries outside of any transaction.
  Ingester ingester(Ingester.Target target);

  /// A load of fewer bytes is cheaper as ordinary writes than through an [Ingester].
  long ingestBytesMin();

  /// Returns a fresh oracle timestamp, which is the current time for `now()`, expiry and TTL.
  Timestamp now();

  /// Returns null unless the oracle is far away and has answered lately. Does not block.
  @Nullable RecentTime recentTime();

  /// Returns a handle that reads for a transaction of any gateway, at its snapshot. That
  /// transaction must have no writes, and must record the spans itself
  /// ([io.massifdb.txnlayer.TransactionReads#addReads]). The handle is neither committed nor rolled
  /// back.
  Transaction borrow(TransactionHeader lent);
}
