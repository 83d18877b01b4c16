package io.massifdb.txnlayer;

/// The isolation levels. READ UNCOMMITTED runs as READ COMMITTED.
public enum IsolationLevel {
  /// Strict serializability: the serial order is the timestamp order, which respects real time.
  SERIALIZABLE,
  /// Snapshot isolation. The commit validates only guards and rows that were read and then written.
  REPEATABLE_READ,
  /// A fresh snapshot for each statement.
  READ_COMMITTED
}
