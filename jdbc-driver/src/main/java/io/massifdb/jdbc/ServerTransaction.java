package io.massifdb.jdbc;

import org.postgresql.core.TransactionState;

/// Reads the transaction status that the server last reported on a physical connection.
final class ServerTransaction {
  private ServerTransaction() {}

  /// An error has aborted it: COMMIT would roll it back, and PgJDBC would not say so.
  static boolean isAborted(Cluster.Physical physical) {
    return physical.connection().getTransactionState() == TransactionState.FAILED;
  }

  /// Right after the connection died, this reports the last known state.
  static boolean isOpen(Cluster.Physical physical) {
    return physical.connection().getTransactionState() != TransactionState.IDLE;
  }
}
