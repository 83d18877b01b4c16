package io.massifdb.distribution.console;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.Future;

/// An SQL session on one node.
final class Client implements AutoCloseable {
  private final Connection connection;

  Client(int port) throws SQLException {
    connection =
        DriverManager.getConnection(
            "jdbc:massif://127.0.0.1:" + port + "/massif?massif.discover=false", "massif", "");
  }

  /// As the superuser of a secure node.
  Client(String address, String password) throws SQLException {
    connection =
        DriverManager.getConnection(
            "jdbc:postgresql://" + address + "/massif?sslmode=require", "massif", password);
  }

  void run(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /// Runs a statement on a thread of its own.
  Future<?> start(String sql) {
    return Background.start(() -> {
      run(sql);
      return null;
    });
  }

  /// Each row as its values with `|` between them.
  List<String> rows(String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(query)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row.toString());
      }
      return rows;
    }
  }

  String value(String query) throws SQLException {
    return rows(query).getFirst();
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
