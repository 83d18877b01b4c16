package io.massifdb.benchmarks.client;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/// Fills a table by INSERTs of many rows, on a connection with autocommit.
public final class BulkInsert {
  private static final int ROWS_PER_INSERT = 250;

  private final Connection connection;
  private final String table;
  private final List<Object[]> rows = new ArrayList<>();

  public BulkInsert(Connection connection, String table) {
    this.connection = connection;
    this.table = table;
  }

  /// A null with its type, one of [java.sql.Types].
  public record Null(int type) {}

  public void add(Object... row) throws SQLException {
    rows.add(row);
    if (rows.size() == ROWS_PER_INSERT) {
      flush();
    }
  }

  /// To be called after the last row.
  public void flush() throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    String row = "(?" + ", ?".repeat(rows.getFirst().length - 1) + ")";
    String sql = "INSERT INTO " + table + " VALUES " + row + (", " + row).repeat(rows.size() - 1);
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      int position = 1;
      for (Object[] values : rows) {
        for (Object value : values) {
          if (value instanceof Null(int type)) {
            statement.setNull(position++, type);
          } else {
            statement.setObject(position++, value);
          }
        }
      }
      var _ = Retries.untilDone(connection, () -> {}, statement::executeUpdate);
    }
    rows.clear();
  }
}
