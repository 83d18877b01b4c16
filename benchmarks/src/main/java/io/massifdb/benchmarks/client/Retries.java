package io.massifdb.benchmarks.client;

import java.sql.Connection;
import java.sql.SQLException;

/// Runs a transaction again when the server rolled it back for a conflict.
public final class Retries {
  /// A transaction that fails this often in a row shows a livelock.
  private static final int ATTEMPTS_MAX = 10_000;

  private Retries() {}

  /// One attempt, its commit included.
  public interface Attempt<T> {
    T run() throws SQLException;
  }

  public static <T> T untilDone(Connection connection, Runnable onRetry, Attempt<T> attempt)
      throws SQLException {
    for (int attempts = 1; ; attempts++) {
      try {
        return attempt.run();
      } catch (SQLException e) {
        if (attempts == ATTEMPTS_MAX || !isConflict(e)) {
          throw e;
        }
        onRetry.run();
        if (!connection.getAutoCommit()) {
          connection.rollback();
        }
      }
    }
  }

  /// Not 40003: that transaction may have committed.
  private static boolean isConflict(SQLException failure) {
    return "40001".equals(failure.getSQLState()) || "40P01".equals(failure.getSQLState());
  }
}
