package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The ranges of a large table send ANALYZE only a part of its rows.
@Tag("slow")
class LargeAnalysisTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  /// A prime, which no estimate from one of several rows can be.
  private static final int ROWS = 400_009;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "hidden_key; ''; true",
        "two_columns; , PRIMARY KEY (name, id); true",
        "key_without_hash; , PRIMARY KEY (share, id); false"
      })
  void theStatisticsDescribeTheWholeTable(String table, String key, boolean isThinned)
      throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          """
          CREATE TABLE %1$s (id int, name text COLLATE "de-x-icu", share float8, half int%2$s);
          INSERT INTO %1$s SELECT i, 'n', 0.5, CASE WHEN i %% 2 = 0 THEN i %% 8 END
          FROM generate_series(1, %3$d) AS i\
          """
              .formatted(table, key, ROWS));
      run(connection, "ANALYZE " + table);

      double rows =
          number(connection, "SELECT reltuples FROM pg_class WHERE relname = '" + table + "'");
      assertThat(rows).isCloseTo(ROWS, withinPercentage(3));
      assertThat(rows != ROWS).as("estimated").isEqualTo(isThinned);
      assertThat(statistic(connection, "null_frac", table, "half")).isBetween(0.48, 0.52);
      assertThat(statistic(connection, "n_distinct", table, "half")).isEqualTo(4);
      assertThat(statistic(connection, "n_distinct", table, "id")).isEqualTo(-1);
      assertThat(statistic(connection, "correlation", table, "id")).isGreaterThan(0.99);
      assertThat(statistic(connection, "histogram_bounds[51]", table, "id"))
          .isCloseTo(ROWS / 2.0, withinPercentage(4));
    }
  }

  private static double statistic(Connection connection, String figure, String table, String column)
      throws SQLException {
    return number(
        connection,
        "SELECT %s FROM pg_stats WHERE tablename = '%s' AND attname = '%s'"
            .formatted(figure, table, column));
  }

  private static double number(Connection connection, String query) throws SQLException {
    return Double.parseDouble(rows(connection, query).getFirst());
  }
}
