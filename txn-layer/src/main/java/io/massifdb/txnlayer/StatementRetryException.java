package io.massifdb.txnlayer;

/// The statement must be retried after [Transaction#restartStatement]. Locks and earlier statements
/// are kept. It occurs only at READ COMMITTED and in the first statement of a transaction.
public final class StatementRetryException extends TransactionException {
  public StatementRetryException(String message) {
    super("40001", message, Origin.CHANGE);
  }
}
