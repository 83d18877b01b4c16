package io.massifdb.txnlayer;

/// The transaction had no effect, because its record was aborted or its catalog lease expired.
public final class TransactionAbortedException extends TransactionException {
  public TransactionAbortedException(String message) {
    this(message, Origin.OTHER);
  }

  public TransactionAbortedException(String message, Origin origin) {
    super("40001", message, origin);
  }
}
