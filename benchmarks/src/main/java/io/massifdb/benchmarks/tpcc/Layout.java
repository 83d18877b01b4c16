package io.massifdb.benchmarks.tpcc;

import java.sql.Connection;
import java.sql.SQLException;

/// How the tables lie in a cluster of MassifDB. The transactions are the same for both.
public enum Layout {
  /// Nine ordinary tables, which any server can hold.
  PLAIN,
  /// Each warehouse is a tenant group, with a partition of every table but the items. Each node
  /// reads those from its own copy.
  GROUPED;

  /// The name of the set of tenant groups.
  public static final String TENANT_GROUP = "tpcc";

  /// Lets MassifDB's driver send the connection's transactions to the node of their warehouse.
  void enter(Connection connection, String url, int warehouse) throws SQLException {
    if (this == GROUPED && url.startsWith("jdbc:massif:")) {
      connection.setClientInfo("massif.tenantGroup", TENANT_GROUP);
      connection.setClientInfo("massif.tenant", Integer.toString(warehouse));
    }
  }
}
