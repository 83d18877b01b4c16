package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.Fate;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.ingest.Ingester;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/** Begins transactions at this gateway. Thread-safe. */
public interface TransactionCoordinator {
  /** Draws nothing: B comes from the oracle when data is first touched (F15). */
  Transaction begin(IsolationLevel isolation, boolean readOnly);

  /**
   * A read-only transaction at a chosen time, {@code AS OF SYSTEM TIME} (F16).
   *
   * @throws IllegalArgumentException when {@code millis} is not below the oracle's present
   */
  Transaction beginAsOf(long millis);

  /**
   * The same; {@code chosen} makes the millisecond of the snapshot from that of the oracle's
   * present, which is the identity of the transaction.
   */
  Transaction beginAsOf(LongUnaryOperator chosen);

  /**
   * A read-only transaction at the snapshot of another one, of any gateway. Empty when the exporter
   * has ended, or when AS OF SYSTEM TIME would refuse the time: a client may have made it up.
   */
  Optional<Transaction> beginImported(ExportedSnapshot snapshot);

  /**
   * The fate of a transaction whose coordinator or connection was lost. Makes it definite: what has
   * not committed is aborted by asking. Blocks.
   */
  Fate fate(TransactionToken token);

  /** Writes sorted entries outside of any transaction. */
  Ingester ingester(Ingester.Target target);

  /** A load of fewer bytes is cheaper as ordinary writes than through an {@link Ingester}. */
  long ingestBytesMin();

  /** A fresh timestamp: "now" for {@code now()}, expiry and TTL. */
  Timestamp now();

  /**
   * Reads for a transaction of any gateway that has written nothing, at its snapshot. That one
   * counts the spans ({@link Transaction#addReads}) and ends the transaction: what is returned is
   * neither committed nor rolled back.
   */
  Transaction borrow(TransactionHeader lent);
}
