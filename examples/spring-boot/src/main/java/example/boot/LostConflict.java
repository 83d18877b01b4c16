package example.boot;

import java.lang.reflect.Method;
import java.sql.SQLException;
import org.springframework.resilience.retry.MethodRetryPredicate;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Lets `@Retryable` repeat a transaction that has lost a conflict or a deadlock.
///
/// The SQLSTATE decides, since Spring's `ConcurrencyFailureException` can also stand for 40003,
/// after which the transaction may have committed.
public final class LostConflict implements MethodRetryPredicate {
  @Override
  public boolean shouldRetry(Method method, Throwable failure) {
    if (TransactionSynchronizationManager.isActualTransactionActive()) {
      return false; // The method has joined a caller's transaction, which only the caller can redo.
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException e) {
        return "40001".equals(e.getSQLState()) || "40P01".equals(e.getSQLState());
      }
    }
    return false;
  }
}
