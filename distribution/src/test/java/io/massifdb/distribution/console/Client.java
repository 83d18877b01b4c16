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
import java.util.concurrent.FutureTask;

/** An SQL session on one node. */
final class Client implements AutoCloseable {
  private final Connection connection;

  Client(int port) throws SQLException {
    connection =
        DriverManager.getConnection(
            "jdbc:massif://127.0.0.1:" + port + "/massif?massif.discover=false", "massif", "");
  }

  void run(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Runs a statement on a thread of its own. */
  Future<?> start(String sql) {
    FutureTask<?> task =
        new FutureTask<>(() -> {
          run(sql);
          return null;
        });
    Thread.ofVirtual().start(task);
    return task;
  }

  /** Each row as its values with {@code |} between them. */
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
