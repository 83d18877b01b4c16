package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;

/// Scans of 100 neighbouring rows of the table of [KeyValueLoad].
public record RangeLoad(int rows) implements Load {
  private static final int LENGTH = 100;

  @Override
  public String tables() {
    return new KeyValueLoad(false, rows).tables();
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException {
    new KeyValueLoad(false, rows).prepare(endpoint);
  }

  @Override
  public Operation client(Connection connection) throws SQLException {
    PreparedStatement statement =
        connection.prepareStatement(
            "SELECT k, v, filler FROM measure_kv WHERE k >= ? AND k < ? ORDER BY k");
    return new Operation() {
      @Override
      public int run() throws SQLException {
        long first = ThreadLocalRandom.current().nextInt(rows - LENGTH + 1);
        statement.setLong(1, first);
        statement.setLong(2, first + LENGTH);
        long next = first;
        try (ResultSet row = statement.executeQuery()) {
          while (row.next()) {
            Tables.require(row.getLong(1) == next++, "a row is out of place");
          }
        }
        Tables.require(next == first + LENGTH, "rows are missing");
        return 1;
      }

      @Override
      public void close() throws SQLException {
        statement.close();
      }
    };
  }
}
