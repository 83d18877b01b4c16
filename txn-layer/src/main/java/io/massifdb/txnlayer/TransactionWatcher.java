package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.TransactionId;

/// Observes what a transaction locks and writes, so that a transaction that conflicts with it can
/// identify it. It is called on the transaction's thread and must be quick.
public interface TransactionWatcher {
  TransactionWatcher NOBODY = new TransactionWatcher() {};

  default void begun(TransactionId id) {}

  /// The transaction is about to lock rows in the span.
  default void locks(KeySpan span) {}

  /// A plain read is about to lock rows in the span speculatively.
  default void speculates(KeySpan span) {}

  default void writes(Key key) {}

  /// The transaction's locks have been or are being released.
  default void ended() {}
}
