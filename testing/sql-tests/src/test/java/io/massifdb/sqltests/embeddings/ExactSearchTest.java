package io.massifdb.sqltests.embeddings;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A search without an index leaves the embeddings on the nodes of their ranges.
class ExactSearchTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final int ROWS = 2000;
  private static final int DIMENSIONS = 64;
  private static final Pattern BYTES = Pattern.compile("bytes=(\\d+)");
  private static final String QUERY = "'[" + "0.5,-1,".repeat(DIMENSIONS / 2 - 1) + "2,3]'";

  @BeforeAll
  static void fill() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE EXTENSION vector",
          "CREATE TABLE items (id int PRIMARY KEY, kind int, e vector(64), h halfvec(64))",
          """
          INSERT INTO items SELECT i, i %% 5, e, e FROM generate_series(1, %d) i,
            LATERAL (SELECT array_agg(sin(i * d * d)) AS e FROM generate_series(1, %d) d) s\
          """
              .formatted(ROWS, DIMENSIONS),
          "ALTER TABLE items SPLIT AT VALUES (500), (1000), (1500)",
          "ANALYZE items");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM items ORDER BY e <=> QUERY LIMIT 3",
        "SELECT id FROM items WHERE kind = 2 ORDER BY h <-> QUERY LIMIT 3 OFFSET 2",
        "SELECT id, 1 - (e <=> QUERY) AS similarity FROM items ORDER BY similarity DESC LIMIT 3",
        "SELECT id FROM items ORDER BY binary_quantize(e) <~> binary_quantize(QUERY::vector), id"
            + " LIMIT 3",
        "EXECUTE nearest (QUERY, 3)",
        "SELECT id FROM items WHERE id <> 7 ORDER BY e <+> (SELECT e FROM items WHERE id = 7) LIMIT"
            + " 3",
        "SELECT a.id FROM items a, items q WHERE q.id = 7 ORDER BY a.e <-> q.e LIMIT 3",
        "SELECT b.id FROM items a, LATERAL (SELECT id FROM items ORDER BY e <-> a.e LIMIT 3) b"
            + " WHERE a.id = 7"
      })
  void onlyTheBestRowsOfEachRangeReachTheGateway(String search) throws SQLException {
    String query = search.replace("QUERY", QUERY);
    for (int node = 0; node < 3; node++) {
      try (Connection connection = CLUSTER.connect(node)) {
        run(
            connection,
            "PREPARE nearest (text, int) AS SELECT id FROM items ORDER BY e <#> $1::vector LIMIT"
                + " $2");
        // This scan also shows the node where the ranges lie, which it must know to plan flows.
        run(connection, "SET enable_flows = off");
        List<String> expected = rows(connection, query);
        run(connection, "RESET enable_flows", "DISCARD PLANS");
        String plan = String.join("\n", rows(connection, "EXPLAIN ANALYZE " + query));
        assertThat(plan).containsPattern("Gather .* rows=(12|20) loops=1");
        // A flow on the gateway itself counts the bytes that it reads.
        if (!plan.matches("(?s).*nodes=[n\\d,]*n" + (node + 1) + ".*")) {
          assertThat(bytes(plan)).as(plan).isLessThan(10_000);
        }
        assertThat(rows(connection, query)).hasSize(3).isEqualTo(expected);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT id FROM items ORDER BY e <=> QUERY LIMIT 3",
        "SELECT id, 1 - (e <=> QUERY) FROM items WHERE kind > 0 ORDER BY e <=> QUERY LIMIT 3",
        "SELECT id FROM items ORDER BY e <-> (SELECT e FROM items WHERE id = 7) LIMIT 3"
      })
  void aScanDoesNotCopyEmbeddingsThatNobodySelects(String search) throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "SET enable_flows = off");
      String plan =
          String.join("\n", rows(connection, "EXPLAIN ANALYZE " + search.replace("QUERY", QUERY)));
      assertThat(bytes(plan)).as(plan).isBetween(1L, ROWS * 30L);
    }
  }

  private static long bytes(String plan) {
    return BYTES.matcher(plan).results().mapToLong(it -> Long.parseLong(it.group(1))).sum();
  }

  @Test
  void rangesAddUpTheirOwnRows() throws SQLException {
    String sums = "SELECT kind, avg(e), sum(h) FROM %s GROUP BY kind ORDER BY kind";
    try (Connection connection = CLUSTER.connect(1)) {
      String plan =
          String.join("\n", rows(connection, "EXPLAIN ANALYZE " + sums.formatted("items")));
      assertThat(plan).contains("Partial Hash Aggregate");
      assertThat(bytes(plan)).as(plan).isLessThan(ROWS * DIMENSIONS / 2);
      assertThat(rows(connection, sums.formatted("items")))
          .isEqualTo(rows(connection, sums.formatted("(TABLE items ORDER BY e OFFSET 0) AS s")));
    }
  }

  @Test
  void statisticsHoldNoWholeEmbeddings() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertThat(
              rows(
                  connection,
                  "SELECT n_distinct FROM pg_stats WHERE attname = 'e'"
                      + " AND most_common_vals IS NULL AND histogram_bounds IS NULL"))
          .containsExactly("-1");
    }
  }
}
