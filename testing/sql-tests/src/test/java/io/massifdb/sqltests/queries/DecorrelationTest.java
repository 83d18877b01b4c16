package io.massifdb.sqltests.queries;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Sub-queries as joins answer what they answer row by row. More:
/// `-Dmassif.correlated.queries=50000`.
@Tag("slow")
class DecorrelationTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @Test
  void generatedQueriesHaveTheSameRows() throws SQLException {
    try (Connection joined = CLUSTER.connect(0);
        Connection rowByRow = CLUSTER.connect(0)) {
      run(
          rowByRow,
          "SET enable_decorrelation = off",
          "CREATE TABLE t (a int, b int)",
          "CREATE TABLE u (a int PRIMARY KEY, b int NOT NULL)",
          "CREATE TABLE v (a int, b int)",
          "INSERT INTO t VALUES (1, 2), (2, 2), (2, 2), (3, NULL), (NULL, 1), (0, 3)",
          "INSERT INTO u VALUES (1, 1), (2, 3), (3, 1), (4, 0)",
          "INSERT INTO v VALUES (1, 3), (1, 0), (2, 1), (NULL, NULL), (3, 3)");
      CorrelatedQueries queries = new CorrelatedQueries(1);
      int count = Boolean.getBoolean("massif.long") ? 2000 : 600;
      for (int left = Integer.getInteger("massif.correlated.queries", count); left > 0; left--) {
        String query = queries.next();
        assertThat(rows(joined, query))
            .as(query)
            .containsExactlyInAnyOrderElementsOf(rows(rowByRow, query));
      }
    }
  }

  @Test
  void theCommonFormsBecomeJoins() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(one, "CREATE TABLE w (a int, b int)");
      for (String form :
          List.of(
              "EXISTS (SELECT b",
              "b NOT IN (SELECT b",
              "b > ALL (SELECT b",
              "(SELECT b",
              "(SELECT count(*)",
              "(SELECT array_agg(b)")) {
        assertThat(rows(one, "EXPLAIN SELECT " + form + " FROM w WHERE a = o.b) FROM w o"))
            .as(form)
            .noneMatch(line -> line.contains("Apply"));
      }
    }
  }
}
