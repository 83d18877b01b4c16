package io.massifdb.sqltests.limits;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Statements that wait or work for long can be stopped, and tell where the time went.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class LongStatementsTest {
  /// Far less than any of the statements takes, and enough for a busy machine.
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @BeforeAll
  static void fill() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE t (id int PRIMARY KEY, n int)",
          "INSERT INTO t SELECT i, 0 FROM generate_series(1, 30000) i",
          "ALTER TABLE t SPLIT AT VALUES (5)");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT pg_sleep(100)",
        "SELECT count(*) FROM generate_series(1, 10000000000)",
        "SELECT count(*) FROM t a JOIN t b ON a.id + b.id < 0",
        "SELECT count(*) FROM t a JOIN t b ON a.n = b.n AND a.id + b.id < 0",
        "SELECT max(s) FROM (SELECT sum(id::float8) OVER (ORDER BY id ROWS BETWEEN 20000 PRECEDING"
            + " AND 20000 FOLLOWING EXCLUDE TIES) s FROM t) q",
        "WITH RECURSIVE r (i) AS (SELECT 1 UNION ALL SELECT i FROM r) SELECT count(*) FROM r",
        "SELECT count(*) FROM t WHERE md5(repeat(id::text, 50000)) = ''",
        "SELECT count(*) FROM generate_series(1, 9999) i WHERE md5(repeat(i::text, 900000)) = ''",
        "SELECT repeat('a', 60) ~ '(.*a){30}b'",
        "SELECT count(*) FROM t WHERE repeat('a', 60 + n) ~ '(.*a){30}b'",
        "SELECT count(*) FROM generate_series(60, 61) i WHERE repeat('a', i) ~ '(.*a){30}b'"
      })
  void theTimeoutEnds(String sql) throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "EXPLAIN " + sql, "SET statement_timeout = 400");
      long begun = System.nanoTime();
      assertThatThrownBy(() -> run(connection, sql)).hasMessageContaining("statement timeout");
      Duration late = Duration.ofNanos(System.nanoTime() - begun).minusMillis(400);
      System.out.println(late.toMillis() + " ms after the timeout: " + sql);
      assertThat(late).isLessThan(PATIENCE);
    }
  }

  @Test
  void explainAnalyzeTellsRangesAndWaits() throws SQLException {
    try (Connection holder = CLUSTER.connect(0);
        Connection waiter = CLUSTER.connect(0);
        Statement statement = waiter.createStatement()) {
      run(
          holder,
          "SET idle_in_transaction_session_timeout = 2000",
          "BEGIN",
          "SELECT * FROM t WHERE id = 7 FOR UPDATE");
      try (ResultSet plan =
          statement.executeQuery("EXPLAIN (ANALYZE) SELECT * FROM t WHERE id < 9 FOR UPDATE")) {
        assertThat(lines(plan))
            .containsPattern("bytes=[1-9]\\d* ranges=2")
            .containsPattern("Waits: lock=\\d{3,4}\\.");
      }
    }
  }

  /// One that took longer than a request may was never finished on another node.
  @Test
  void aSlowFilterEndsItsPagesEarly() throws SQLException {
    try (Connection connection = CLUSTER.connect(0);
        Statement statement = connection.createStatement();
        ResultSet plan =
            statement.executeQuery(
                "EXPLAIN (ANALYZE) SELECT id FROM t WHERE id >= 5 AND md5(repeat(id::text, 2000))"
                    + " <> ''")) {
      assertThat(lines(plan))
          .contains("rows=29996 loops=1")
          .containsPattern("Requests: ([3-9]|\\d\\d)");
    }
  }

  /// Rows of a kilobyte: `-Dmassif.sort.rows=2100000` sorts 2 GiB.
  @Test
  @Timeout(600)
  void aSortOfMoreThanTheQueryMayHoldGoesToDisk() throws SQLException {
    int rows = Integer.getInteger("massif.sort.rows", 100_000);
    try (Connection connection = CLUSTER.connect(0);
        Statement statement = connection.createStatement()) {
      run(connection, "SET query_memory_limit = '64MB'");
      try (ResultSet last =
          statement.executeQuery(
              "SELECT i, repeat(lpad(i::text, 8, '0'), 128) FROM generate_series(1, %d) i ORDER BY 2 DESC OFFSET %d"
                  .formatted(rows, rows - 1))) {
        assertThat(last.next()).isTrue();
        assertThat(last.getInt(1)).isOne();
      }
    }
  }

  private static String lines(ResultSet plan) throws SQLException {
    StringBuilder text = new StringBuilder();
    while (plan.next()) {
      text.append(plan.getString(1)).append('\n');
    }
    return text.toString();
  }
}
