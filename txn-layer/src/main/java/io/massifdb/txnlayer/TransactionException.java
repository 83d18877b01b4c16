package io.massifdb.txnlayer;

/// The base of all transaction errors. The session retries where the subclass allows it, and
/// otherwise reports [#sqlState]. These exceptions have no stack trace, because they are expected
/// results.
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

  /// The cause of the failure, so that the error can name the other transaction.
  public enum Origin {
    /// Another transaction changed a row.
    CHANGE,
    /// A wait for a lock failed.
    LOCK,
    /// The catalog lease ended, as it does when another transaction changes a table.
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

  /// Returns the message, which is never null.
  public final String text() {
    return String.valueOf(getMessage());
  }
}
