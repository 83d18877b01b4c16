package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.SQLException;

/// A workload to measure: its initial tables, and the operation that each client repeats.
public interface Load {
  /// Names its tables. Loads that give the same name share them, and one prepares for all.
  String tables();

  /// Makes the tables anew.
  void prepare(Endpoint endpoint) throws SQLException, InterruptedException;

  /// The work of one client with a connection of its own.
  Operation client(Connection connection) throws SQLException;

  /// Whether what must hold afterwards does.
  default void verify(Connection connection) throws SQLException {}

  /// One unit of work, whole: its transaction included.
  interface Operation extends AutoCloseable {
    /// Does it once and tells how many units it counts for. A conflict is rolled back and tried
    /// again by the caller.
    int run() throws SQLException;

    @Override
    default void close() throws SQLException {}
  }
}
