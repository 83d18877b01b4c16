package io.massifdb.txnlayer;

/// A row has moved to another partition. As in PostgreSQL, the statement fails and is not retried.
public final class RowMovedException extends TransactionException {
  public RowMovedException() {
    super(
        "40001",
        "tuple to be locked was already moved to another partition due to concurrent update");
  }
}
