package io.massifdb.txnlayer;

/** A request or its answer exceeds a message between nodes, and cannot be cut any further. */
public final class MessageTooLargeException extends TransactionException {
  public MessageTooLargeException(String message) {
    super("54000", message);
  }
}
