package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Cluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// A database of a server on loopback that trusts [#USER].
record Database(int port, String name) {
  static final String USER = "massif";

  /// A new database of the same server.
  Database create(String other) throws SQLException {
    execute("CREATE DATABASE " + other);
    return new Database(port, other);
  }

  String address() {
    return Cluster.HOST + ":" + port;
  }

  String uri(String scheme) {
    return "%s://%s@%s/%s".formatted(scheme, USER, address(), name);
  }

  String jdbcUrl() {
    return "jdbc:postgresql://%s/%s".formatted(address(), name);
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  long number(String query) throws SQLException {
    try (Connection connection = connect()) {
      return number(connection, query);
    }
  }

  /// Those of the conditions that do not hold.
  List<String> unmet(Collection<String> conditions) throws SQLException {
    List<String> unmet = new ArrayList<>();
    try (Connection connection = connect()) {
      for (String condition : conditions) {
        if (number(connection, "SELECT count(*) WHERE " + condition) == 0) {
          unmet.add(condition);
        }
      }
    }
    return unmet;
  }

  private static long number(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      if (!rows.next()) {
        throw new AssertionError("no row: " + query);
      }
      return rows.getLong(1);
    }
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(jdbcUrl() + "?socketTimeout=60", USER, "");
  }
}
