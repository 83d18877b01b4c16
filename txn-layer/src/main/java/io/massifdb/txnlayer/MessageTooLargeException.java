package io.massifdb.txnlayer;

/// A request or its answer exceeds the size limit of a message between nodes and cannot be split.
public final class MessageTooLargeException extends TransactionException {
  public MessageTooLargeException(String message) {
    super("54000", message);
  }
}
