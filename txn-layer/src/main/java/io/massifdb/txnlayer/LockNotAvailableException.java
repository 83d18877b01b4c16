package io.massifdb.txnlayer;

/// A lock could not be acquired at once (NOWAIT) or within the lock timeout.
public final class LockNotAvailableException extends TransactionException {
  public LockNotAvailableException(String message) {
    super("55P03", message, Origin.LOCK);
  }
}
