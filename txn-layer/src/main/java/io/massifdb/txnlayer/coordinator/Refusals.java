package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.txnlayer.DeadlockException;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.MessageTooLargeException;
import io.massifdb.txnlayer.SnapshotTooOldException;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionException.Origin;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.TransactionUnavailableException;

/// Converts a range's refusal into the exception that the session sees.
final class Refusals {
  private Refusals() {}

  static TransactionException exception(Answer.Refused refused) {
    if (refused.equals(Answer.Refused.LOCK_LOST)) {
      return new TransactionRetryException(
          "a row lock was lost in a failover, or because the node held too many");
    }
    if (refused.equals(Answer.Refused.UNDECIDED)) {
      return new TransactionRetryException(
          "could not serialize access due to a conflict with a prepared transaction");
    }
    String message = refused.message();
    return switch (refused.reason()) {
      case CONFLICT, NEWER_VERSION ->
          new TransactionRetryException(
              "could not serialize access due to concurrent update", Origin.CHANGE);
      case DEADLOCK -> new DeadlockException("deadlock detected");
      case LOCK_NOT_AVAILABLE -> new LockNotAvailableException("could not obtain lock on row");
      case LOCK_TIMEOUT -> new LockNotAvailableException("canceling statement due to lock timeout");
      case ABORTED -> new TransactionAbortedException("the transaction was aborted: " + message);
      case DESCRIPTOR_EXPIRED ->
          new TransactionAbortedException(
              "a schema lease of the transaction ran out", Origin.LEASE);
      case TOO_OLD -> new SnapshotTooOldException("snapshot too old");
      case DEADLINE -> new TransactionUnavailableException(message);
      case CANCELLED ->
          new TransactionCancelledException("canceling statement due to user request");
      case TOO_LARGE -> new MessageTooLargeException(message);
      case INVALID -> throw new AssertionError("a range found a request invalid: " + message);
    };
  }
}
