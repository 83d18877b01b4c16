package io.massifdb.txnlayer;

/// [Transaction#cancel] interrupted a call. If that call was the commit, the transaction had no
/// effect.
public final class TransactionCancelledException extends TransactionException {
  public TransactionCancelledException(String message) {
    super("57014", message);
  }
}
