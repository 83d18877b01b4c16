package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// A query over all rows of a table, whose groups each begin with their count.
///
/// @param tables the large table, which has `rows` rows and refers to `parents` values
public record QueryLoad(String tables, int rows, int parents, boolean joins) implements Load {
  private static final int ROWS_PER_INSERT = 50_000;

  /// Into 1,000 groups.
  public static QueryLoad grouping(int rows) {
    return new QueryLoad("measure_facts", rows, 1000, false);
  }

  /// With a table of a quarter of the rows, into 25 groups.
  public static QueryLoad join(int rows) {
    return new QueryLoad("measure_lines", rows, rows / 4, true);
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException {
    fill(endpoint, tables, rows, parents);
    if (joins) {
      fill(endpoint, "measure_heads", parents, 25);
    }
  }

  private static void fill(Endpoint endpoint, String table, int rows, int values)
      throws SQLException {
    Tables.create(
        endpoint, table, "id int PRIMARY KEY, k int NOT NULL, n int NOT NULL", 0, _ -> "");
    for (int first = 0; first < rows; first += ROWS_PER_INSERT) {
      Tables.execute(
          endpoint,
          "INSERT INTO %s SELECT i, (i::bigint * 7919 %% %s)::int, i %% 997 FROM generate_series(%s, %s) i"
              .formatted(table, values, first, Math.min(rows, first + ROWS_PER_INSERT) - 1));
    }
    Tables.execute(endpoint, "VACUUM ANALYZE " + table);
  }

  @Override
  public Operation client(Connection connection) throws SQLException {
    PreparedStatement statement =
        connection.prepareStatement(
            joins
                ? "SELECT count(*), h.k, sum(l.n) FROM measure_lines l"
                    + " JOIN measure_heads h ON h.id = l.k GROUP BY h.k"
                : "SELECT count(*), k, sum(n) FROM measure_facts GROUP BY k");
    return new Operation() {
      @Override
      public int run() throws SQLException {
        long counted = 0;
        try (ResultSet group = statement.executeQuery()) {
          while (group.next()) {
            counted += group.getLong(1);
          }
        }
        Tables.require(counted == rows, "the groups have " + counted + " rows");
        return 1;
      }

      @Override
      public void close() throws SQLException {
        statement.close();
      }
    };
  }
}
