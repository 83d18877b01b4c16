package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.TransactionId;

/**
 * Is told what a transaction locks and writes, so that whoever meets it can learn who it is. Called
 * on the transaction's thread; must be quick.
 */
public interface TransactionWatcher {
  TransactionWatcher NOBODY = new TransactionWatcher() {};

  default void begun(TransactionId id) {}

  /** It is about to lock rows in the span. */
  default void locks(KeySpan span) {}

  /** A plain read is about to lock rows in the span speculatively. */
  default void speculates(KeySpan span) {}

  default void writes(Key key) {}

  /** Its locks are gone, or on their way out. */
  default void ended() {}
}
