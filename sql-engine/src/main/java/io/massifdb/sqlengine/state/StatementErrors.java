package io.massifdb.sqlengine.state;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.text.Quoting;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.ConditionFailedException;
import io.massifdb.txnlayer.DeadlockException;
import io.massifdb.txnlayer.DiskFullException;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.MessageTooLargeException;
import io.massifdb.txnlayer.ProgramFailedException;
import io.massifdb.txnlayer.RowMovedException;
import io.massifdb.txnlayer.SnapshotTooOldException;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.WriteBufferFullException;
import java.util.function.Supplier;

/// Translates transaction failures into SQL errors.
public final class StatementErrors {
  private static final String CONFLICT_HINT = conflictHint("name");

  private StatementErrors() {}

  private static String conflictHint(String database) {
    return "The transaction might succeed if retried, or if it read with FOR UPDATE. An application"
        + " that cannot be changed can have PostgreSQL's default level, at which a read followed by"
        + " a write may lose an update. For new sessions, the database's owner sets it by:"
        + " ALTER DATABASE "
        + database
        + " SET default_transaction_isolation = 'read committed'";
  }

  /// Puts the session's database into the hint of a conflict.
  public static SqlException naming(Supplier<String> database, SqlException error) {
    return CONFLICT_HINT.equals(error.hint())
        ? error.withHint(conflictHint(Quoting.identifier(database.get())))
        : error;
  }

  /// Whether running the transaction again with a new begin timestamp may help.
  public static boolean isRetryable(Throwable failure) {
    return failure instanceof TransactionRetryException
        || failure instanceof StatementRetryException
        || failure instanceof DeadlockException
        || failure instanceof StaleCatalogException
        || failure instanceof TransactionAbortedException;
  }

  public static SqlException sql(
      RuntimeException failure, CatalogSnapshot catalog, EvaluationContext evaluation) {
    return switch (failure) {
      case SqlException known -> known;
      case TransactionException answer -> sql(answer, catalog, evaluation);
      case StaleCatalogException stale ->
          new SqlException(
              SqlState.SERIALIZATION_FAILURE,
              "could not serialize access due to concurrent update",
              stale.getMessage(),
              CONFLICT_HINT);
      case TimestampUnavailableException unavailable ->
          new SqlException(
              SqlState.CANNOT_CONNECT_NOW,
              "the timestamp oracle cannot be reached",
              unavailable.getMessage(),
              null);
      default -> throw failure;
    };
  }

  private static SqlException sql(
      TransactionException answer, CatalogSnapshot catalog, EvaluationContext evaluation) {
    return switch (answer) {
      case TransactionRetryException _, StatementRetryException _, TransactionAbortedException _ ->
          new SqlException(
              SqlState.SERIALIZATION_FAILURE,
              "could not serialize access due to concurrent update",
              answer.text(),
              CONFLICT_HINT);
      case RowMovedException _ -> new SqlException(SqlState.SERIALIZATION_FAILURE, answer.text());
      case DeadlockException _ ->
          new SqlException(
              SqlState.DEADLOCK_DETECTED,
              "deadlock detected",
              answer.text(),
              "The transaction might succeed if retried.");
      case ConditionFailedException duplicate ->
          DuplicateKeys.error(duplicate.key(), catalog, evaluation);
      case LockNotAvailableException _ ->
          new SqlException(SqlState.LOCK_NOT_AVAILABLE, answer.text());
      case CommitAmbiguousException ambiguous ->
          new SqlException(
              SqlState.STATEMENT_COMPLETION_UNKNOWN,
              "it is not known whether the transaction committed",
              "The transaction's token is "
                  + ambiguous.token().encode()
                  + ". Cause: "
                  + ambiguous.text(),
              "Ask for the outcome with SELECT massif_transaction_status('"
                  + ambiguous.token().encode()
                  + "').");
      case TransactionCancelledException _ ->
          new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request");
      case TransactionUnavailableException _ ->
          new SqlException(SqlState.CANNOT_CONNECT_NOW, answer.text());
      case SnapshotTooOldException _ ->
          new SqlException(new SqlState("72000"), "snapshot too old", answer.text(), null);
      case WriteBufferFullException _, MessageTooLargeException _ ->
          new SqlException(SqlState.PROGRAM_LIMIT_EXCEEDED, answer.text());
      case DiskFullException _ ->
          new SqlException(
              SqlState.DISK_FULL,
              answer.text(),
              null,
              "Add nodes or disk space, or drop or truncate tables. Writes resume by themselves.");
      case ProgramFailedException program -> SqlFailures.decode(program.error());
    };
  }
}
