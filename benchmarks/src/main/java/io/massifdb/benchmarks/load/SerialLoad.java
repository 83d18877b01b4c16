package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// A thousand single inserts to a transaction, each of which waits for its serial key, as an ORM
/// saves new objects.
public final class SerialLoad implements Load {
  private static final int ROWS = 1_000;

  @Override
  public String tables() {
    return "measure_serial";
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException {
    Tables.create(endpoint, tables(), "id bigserial PRIMARY KEY, n int NOT NULL", 0, _ -> "");
  }

  @Override
  public Operation client(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    return new Inserts(
        connection,
        connection.prepareStatement("INSERT INTO " + tables() + " (n) VALUES (?) RETURNING id"));
  }

  private record Inserts(Connection connection, PreparedStatement insert) implements Operation {
    @Override
    public int run() throws SQLException {
      long last = 0;
      for (int row = 0; row < ROWS; row++) {
        insert.setInt(1, row);
        try (ResultSet key = insert.executeQuery()) {
          Tables.require(key.next() && key.getLong(1) > last, "the keys do not ascend");
          last = key.getLong(1);
        }
      }
      connection.commit();
      return ROWS;
    }

    @Override
    public void close() throws SQLException {
      insert.close();
    }
  }
}
