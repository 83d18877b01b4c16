package io.massifdb.txnlayer;

/**
 * A transaction cannot go on as asked. The session turns each case into an SQL error with {@link
 * #sqlState} (or, where the case allows it, runs again). Without stack trace: it is an answer, not
 * a fault.
 */
public abstract sealed class TransactionException extends RuntimeException
    permits TransactionRetryException,
        StatementRetryException,
        RowMovedException,
        DeadlockException,
        ConditionFailedException,
        LockNotAvailableException,
        CommitAmbiguousException,
        TransactionAbortedException,
        TransactionCancelledException,
        TransactionUnavailableException,
        SnapshotTooOldException,
        WriteBufferFullException,
        MessageTooLargeException,
        DiskFullException,
        ProgramFailedException {
  private final String sqlState;
  private final Origin origin;

  /** What ended the attempt, so that the client can be told who it was. */
  public enum Origin {
    /** Another transaction changed a row. */
    CHANGE,
    /** A wait for a lock ended without it. */
    LOCK,
    /** A lease on the catalog ended, as it does when another transaction changes a table. */
    LEASE,
    OTHER
  }

  TransactionException(String sqlState, String message) {
    this(sqlState, message, Origin.OTHER);
  }

  TransactionException(String sqlState, String message, Origin origin) {
    super(message, null, false, false);
    this.origin = origin;
    this.sqlState = sqlState;
  }

  public final Origin origin() {
    return origin;
  }

  public final String sqlState() {
    return sqlState;
  }

  /** The message that always accompanies the SQLSTATE; never absent. */
  public final String text() {
    return String.valueOf(getMessage());
  }
}
