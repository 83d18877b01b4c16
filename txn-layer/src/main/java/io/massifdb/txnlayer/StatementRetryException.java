package io.massifdb.txnlayer;

/**
 * At READ COMMITTED, and in the first statement of a transaction: the statement must be repeated
 * after {@link Transaction#restartStatement}; locks and earlier statements are kept.
 */
public final class StatementRetryException extends TransactionException {
  public StatementRetryException(String message) {
    super("40001", message, Origin.CHANGE);
  }
}
