package io.massifdb.txnlayer;

/// A write would add data to a range that has no majority of replicas with room for it.
public final class DiskFullException extends TransactionException {
  public DiskFullException(String message) {
    super("53100", message);
  }
}
