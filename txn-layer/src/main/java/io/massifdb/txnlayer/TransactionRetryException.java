package io.massifdb.txnlayer;

/// The attempt is over without effect; the transaction may be run again with a new begin timestamp.
public final class TransactionRetryException extends TransactionException {
  public TransactionRetryException(String message) {
    this(message, Origin.OTHER);
  }

  public TransactionRetryException(String message, Origin origin) {
    super("40001", message, origin);
  }
}
