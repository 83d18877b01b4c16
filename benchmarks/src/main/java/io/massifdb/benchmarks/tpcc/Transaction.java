package io.massifdb.benchmarks.tpcc;

import java.sql.SQLException;

/// A business transaction with its input, so that a retry does the same again.
public sealed interface Transaction permits NewOrder, Payment, OrderStatus, Delivery, StockLevel {
  Kind kind();

  /// Runs the statements; false if they are to be rolled back.
  boolean run(Session session) throws SQLException;
}
