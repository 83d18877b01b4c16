package io.massifdb.kvapi;

/// The result of asking a gateway whether one of its transactions is still running.
public enum CoordinatorStatus {
  /// The gateway confirmed that the transaction is running.
  ALIVE,
  /// The gateway did not answer in time. The transaction is presumed alive.
  SILENT,
  /// The gateway's address is unreachable. The network may be partitioned, or the process dead.
  UNREACHABLE,
  /// The gateway does not know the transaction, so it will neither commit it nor read for it.
  ENDED
}
