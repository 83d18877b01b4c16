package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.function.LongFunction;

/// Makes and fills tables.
final class Tables {
  private static final int ROWS_PER_INSERT = 500;

  private Tables() {}

  static void create(
      Endpoint endpoint, String name, String columns, long rows, LongFunction<String> row)
      throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("DROP TABLE IF EXISTS " + name);
      statement.execute("CREATE TABLE " + name + " (" + columns + ")");
      for (long first = 0; first < rows; first += ROWS_PER_INSERT) {
        StringJoiner values = new StringJoiner(", ");
        for (long i = first; i < Math.min(rows, first + ROWS_PER_INSERT); i++) {
          values.add(row.apply(i));
        }
        statement.execute("INSERT INTO " + name + " VALUES " + values);
      }
      if (rows > 0 && Endpoint.speaksPostgres(connection)) {
        statement.execute("ANALYZE " + name);
      }
    }
  }

  static void execute(Endpoint endpoint, String... statements) throws SQLException {
    try (Connection connection = endpoint.connect();
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalStateException(message);
    }
  }
}
