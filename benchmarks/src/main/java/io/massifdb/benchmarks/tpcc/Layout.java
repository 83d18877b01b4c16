package io.massifdb.benchmarks.tpcc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/// How the tables lie in a cluster of MassifDB. The transactions are the same for all.
public enum Layout {
  /// Nine ordinary tables, which any server can hold.
  PLAIN,
  /// Each warehouse has a partition of every table but the items, and its partitions are pinned to
  /// one node ([Groups]).
  GROUPED,
  /// As [#GROUPED], and each warehouse reads a copy of the items that lies beside its partitions.
  COPIED;

  /// Prepares a connection with autocommit for the terminals of one warehouse.
  public void enter(Connection connection, int warehouse) throws SQLException {
    if (this == COPIED) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("SET search_path = " + Groups.schemaOfCopy(warehouse) + ", public");
        // The search path skips a missing schema, and the terminals would share the items.
        statement.execute("SELECT FROM " + Groups.schemaOfCopy(warehouse) + ".tpcc_item LIMIT 0");
      }
    }
  }
}
