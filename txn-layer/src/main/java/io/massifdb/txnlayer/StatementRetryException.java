package io.massifdb.txnlayer;

/// The statement must be retried after [TransactionStatements#restart]. Locks and earlier
/// statements are kept. At REPEATABLE READ it occurs only in the first statement of a transaction.
public final class StatementRetryException extends TransactionException {
  public StatementRetryException(String message) {
    super("40001", message, Origin.CHANGE);
  }
}
