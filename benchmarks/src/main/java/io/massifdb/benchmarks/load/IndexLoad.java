package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;

/// Reads of a row by a secondary index that is not declared unique and does not cover the query.
public record IndexLoad(int rows) implements Load {
  @Override
  public String tables() {
    return "measure_indexed";
  }

  /// Different for each key, and in another order.
  private static long tag(long key) {
    return (key * 0x9E3779B97F4A7C15L) >>> 1;
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException {
    Tables.create(
        endpoint,
        tables(),
        "k bigint PRIMARY KEY, tag bigint NOT NULL, filler text NOT NULL",
        rows,
        k -> "(" + k + ", " + tag(k) + ", 'some text that makes the row longer')");
    Tables.execute(endpoint, "CREATE INDEX measure_indexed_tag ON measure_indexed (tag)");
  }

  @Override
  public Operation client(Connection connection) throws SQLException {
    PreparedStatement statement =
        connection.prepareStatement("SELECT k, filler FROM measure_indexed WHERE tag = ?");
    return new Operation() {
      @Override
      public int run() throws SQLException {
        long key = ThreadLocalRandom.current().nextInt(rows);
        statement.setLong(1, tag(key));
        try (ResultSet row = statement.executeQuery()) {
          Tables.require(row.next() && row.getLong(1) == key, "the row is not there");
        }
        return 1;
      }

      @Override
      public void close() throws SQLException {
        statement.close();
      }
    };
  }
}
