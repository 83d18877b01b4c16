package io.massifdb.junit;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

final class Sql {
  private Sql() {}

  static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getString(1);
    }
  }

  /// The SQLSTATE with which a statement fails.
  static String failure(Connection connection, String sql) {
    try {
      run(connection, sql);
    } catch (SQLException e) {
      return e.getSQLState();
    }
    throw new AssertionError(sql + " did not fail");
  }
}
