package io.massifdb.cluster.job;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.routing.RoutingUnavailableException;
import org.jspecify.annotations.Nullable;

/// Decides which errors a job retries, and converts the others into SQL errors.
public final class JobErrors {
  /// The transaction layer's SQLSTATE for an unreachable range.
  private static final SqlState UNAVAILABLE = new SqlState("58000");

  /// Marks an exception of a higher module after which a job tries again.
  public interface Transient {}

  private JobErrors() {}

  public static boolean isTransient(RuntimeException failure) {
    return switch (failure) {
      case ArchiveException archive -> archive.isTransient();
      case RoutingUnavailableException _,
          TimestampUnavailableException _,
          LockNotAvailableException _,
          Transient _ ->
          true;
      case TransactionException transaction -> isTransient(transaction.sqlState());
      case SqlException error -> isTransient(error.state().code());
      default -> false;
    };
  }

  private static boolean isTransient(String state) {
    return state.startsWith("08")
        || state.startsWith("40")
        || state.equals(UNAVAILABLE.code())
        || state.equals(SqlState.CANNOT_CONNECT_NOW.code())
        || state.equals(SqlState.ADMIN_SHUTDOWN.code());
  }

  /// Replaces a transient SQLSTATE, which would make a client blame its connection or retry.
  public static SqlException toFinal(RuntimeException failure) {
    SqlException error = toSql(failure);
    return isTransient(error) ? new SqlException(UNAVAILABLE, error.message()) : error;
  }

  /// Returns what the log may say of a failure beside its SQLSTATE, or null. Any message but that
  /// of a backup's storage can hold a row's values, so a bug shows only its classes and its stack.
  public static @Nullable Throwable forLog(RuntimeException failure) {
    if (failure instanceof ArchiveException) {
      return failure;
    }
    return toSql(failure).state().equals(SqlState.INTERNAL_ERROR) ? withoutText(failure) : null;
  }

  private static Throwable withoutText(Throwable failure) {
    Throwable cause = failure.getCause();
    Throwable bare =
        new Throwable(failure.getClass().getName(), cause == null ? null : withoutText(cause));
    bare.setStackTrace(failure.getStackTrace());
    return bare;
  }

  public static SqlException toSql(RuntimeException failure) {
    return switch (failure) {
      case SqlException error -> error;
      case ArchiveException archive -> ArchiveErrors.toSql(archive);
      case TransactionException transaction ->
          new SqlException(new SqlState(transaction.sqlState()), transaction.text());
      default ->
          isTransient(failure)
              ? new SqlException(SqlState.CANNOT_CONNECT_NOW, String.valueOf(failure.getMessage()))
              : new SqlException(SqlState.INTERNAL_ERROR, "internal error: " + failure);
    };
  }
}
