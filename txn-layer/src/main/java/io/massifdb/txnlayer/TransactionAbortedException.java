package io.massifdb.txnlayer;

/**
 * Somebody aborted the transaction's record, or one of its descriptor leases ran out; it had no
 * effect.
 */
public final class TransactionAbortedException extends TransactionException {
  public TransactionAbortedException(String message) {
    this(message, Origin.OTHER);
  }

  public TransactionAbortedException(String message, Origin origin) {
    super("40001", message, origin);
  }
}
