package io.massifdb.txnlayer;

/// Writes that a statement keeps outside its transaction's buffer for a while, in order to sort
/// them. See [TransactionWrites#hold].
public interface HeldWrites {
  /// Passes the writes on to the transaction.
  void release();
}
