package io.massifdb.sqltests.limits;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Statements that would compute for hours leave an embedded node responsive.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Isolated("it occupies the carrier threads that all nodes of the JVM share")
class BusyNodeTest {
  private static final String ENDLESS =
      "SELECT count(*) FROM generate_series(1, 100000000) a, generate_series(1, 100000) b"
          + " WHERE a + b = 7";
  private static final String BUSY =
      "FROM pg_stat_activity WHERE state = 'active' AND query LIKE 'SELECT count(*) FROM gen%'";
  private static final int STATEMENTS = 2 * Runtime.getRuntime().availableProcessors() + 2;
  private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static CompletableFuture<String> sqlStateOfEndless(Connection connection) {
    return sqlStateOf(connection, ENDLESS);
  }

  private static CompletableFuture<String> sqlStateOf(Connection connection, String sql) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (connection) {
            return rows(connection, sql).toString();
          } catch (SQLException e) {
            return e.getSQLState();
          }
        },
        THREADS);
  }

  private static void awaitSessions(String from, int count) throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      eventually(() -> assertThat(rows(connection, "SELECT pid " + from)).hasSize(count));
    }
  }

  @Test
  void loginsWritesAndCancelsPassMoreBusyStatementsThanProcessors() throws Exception {
    List<CompletableFuture<String>> busy = new ArrayList<>();
    for (int i = 0; i < STATEMENTS; i++) {
      busy.add(sqlStateOfEndless(CLUSTER.connect(0)));
    }
    awaitSessions(BUSY, STATEMENTS);

    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "CREATE TABLE t (id int PRIMARY KEY, n int)", "INSERT INTO t VALUES (1, 0)");
      for (int i = 0; i < 20; i++) {
        run(connection, "UPDATE t SET n = n + 1 WHERE id = 1");
      }
      assertThat(rows(connection, "SELECT n FROM t")).containsExactly("20");
      assertThat(busy).noneMatch(CompletableFuture::isDone);
      run(connection, "SELECT pg_cancel_backend(pid) " + BUSY);
    }
    assertThat(busy.stream().map(CompletableFuture::join)).containsOnly("57014");
  }

  @Test
  void aStatementEndsWhenItsSocketCloses() throws Exception {
    Connection connection = CLUSTER.connect(0);
    CompletableFuture<String> busy = sqlStateOfEndless(connection);
    awaitSessions(BUSY, 1);
    connection.abort(THREADS);
    assertThat(busy.join()).startsWith("08");
    awaitSessions(BUSY, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "extended"})
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Tag("slow")
  void planningEndsWhenItsSocketCloses(String mode) throws Exception {
    // EXPLAIN executes nothing, and planning this takes very long.
    String keys =
        IntStream.range(0, 30_000).mapToObj(i -> "a + " + i).collect(Collectors.joining(","));
    String sql = "EXPLAIN SELECT " + keys + " FROM generate_series(1, 2) a GROUP BY " + keys;
    Connection connection = CLUSTER.connect(0, "massif", "massif?preferQueryMode=" + mode);
    String pid = rows(connection, "SELECT pg_backend_pid()").getFirst();
    CompletableFuture<String> planning = sqlStateOf(connection, sql);
    String session = "FROM pg_stat_activity WHERE pid = " + pid;
    awaitSessions(session + " AND state = 'active' AND query LIKE 'EXPLAIN%'", 1);
    assertThat(planning).isNotDone();
    connection.abort(THREADS);
    awaitSessions(session, 0);
  }
}
