package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Counts the bytes that large statements and their clean-up write to the Raft log.
@Tag("slow")
@Timeout(180)
class LargeWriteCostTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  /// More than the write buffer holds, even as deletions.
  private static final int ROWS = 90_000;

  /// About the key and value of a row.
  private static final int ROW_BYTES = 50;

  @Test
  void aRowPassesThroughRaftOnce() throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE t (id int PRIMARY KEY, n int, s text)",
          "INSERT INTO t VALUES (0, 0, '')");
      assertThat(
              bytesPerRow(
                  connection,
                  "INSERT INTO t SELECT g, 1, md5(g::text) FROM generate_series(1, "
                      + ROWS
                      + ") g"))
          .isLessThan(ROW_BYTES + 20);
      assertThat(bytesPerRow(connection, "UPDATE t SET n = n + 1")).isLessThan(ROW_BYTES + 30);
      assertThat(rows(connection, "SELECT count(*), sum(n) FROM t"))
          .containsExactly((ROWS + 1) + "|" + (2 * ROWS + 1));
      run(connection, "SET default_transaction_isolation = 'read committed'");
      assertThat(bytesPerRow(connection, "DELETE FROM t WHERE id > 0 RETURNING 1")).isLessThan(35);
      assertThat(rows(connection, "SELECT count(*) FROM t")).containsExactly("1");
    }
  }

  /// Only the first ninth of the rows is deleted by their keys.
  @Test
  void erasedRowsAndEntriesDoNotPassThroughRaft() throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE e AS SELECT md5(g::text) AS s FROM generate_series(1, " + ROWS + ") g",
          "CREATE INDEX ON e (s)");
      assertThat(bytesPerRow(connection, "DELETE FROM e")).isLessThan(30);
      assertThat(rows(connection, "SELECT count(*) FROM e WHERE s > ''")).containsExactly("0");
    }
  }

  @Test
  void aDuplicateInARunIsNamed() throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE TABLE d (id int PRIMARY KEY, s text)",
          "INSERT INTO d VALUES (777, '')");
      assertThatThrownBy(() ->
              run(
                  connection,
                  "INSERT INTO d SELECT g, repeat('x', 1000) FROM generate_series(1, 10000) g"))
          .hasMessageContaining("(id)=(777)");
      assertThat(rows(connection, "SELECT id FROM d")).containsExactly("777");
      awaitCleanUp();
    }
  }

  private static long bytesPerRow(Connection connection, String sql)
      throws SQLException, IOException, InterruptedException {
    long before = metric("massif_raft_log_written_bytes_total");
    run(connection, sql);
    awaitCleanUp();
    return (metric("massif_raft_log_written_bytes_total") - before) / ROWS;
  }

  private static void awaitCleanUp() {
    await("all intents are resolved", Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(50))
        .until(() -> metric("massif_replica_intents") <= 0);
  }

  private static long metric(String name) throws IOException {
    URI page =
        URI.create("http://" + CLUSTER.running().nodes().getFirst().httpAddress() + "/metrics");
    try (InputStream in = page.toURL().openStream()) {
      String line =
          new String(in.readAllBytes(), UTF_8)
              .lines()
              .filter(it -> it.startsWith(name))
              .findFirst()
              .orElseThrow();
      return (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
    }
  }
}
