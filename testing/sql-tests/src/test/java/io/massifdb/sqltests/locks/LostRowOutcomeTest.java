package io.massifdb.sqltests.locks;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.server.embedded.TableLeases;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A statement that cannot run again does not miss a row whose move has left no note.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class LostRowOutcomeTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  private static final String FILL =
      "INSERT INTO ballast SELECT repeat('x', 100000) FROM generate_series(1, 90)";

  enum Loss {
    LARGE_BEFORE,
    LARGE_AFTER,
    LEASE_MOVE
  }

  static Stream<Arguments> changes() {
    return Arrays.stream(Loss.values())
        .flatMap(loss ->
            Stream.of(
                Arguments.of(loss, "UPDATE t SET id = 9 WHERE id = 2", "40001"),
                Arguments.of(
                    loss, "UPDATE t SET id = 9 WHERE id = 2; INSERT INTO t VALUES (2, 0)", "40001"),
                Arguments.of(
                    loss, "DELETE FROM t WHERE id = 2; UPDATE t SET id = 9 WHERE id = 3", "1"),
                Arguments.of(
                    loss,
                    "SAVEPOINT s; UPDATE t SET id = 9 WHERE id = 2; ROLLBACK TO s; UPDATE t SET n ="
                        + " 5",
                    "1 2")));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void onlyAMovedRowFails(Loss loss, String change, String expected) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        Connection writer = CLUSTER.connect(0);
        Connection reader = CLUSTER.connect(1)) {
      run(
          writer,
          "DROP TABLE IF EXISTS t, ballast",
          "CREATE TABLE t (id int PRIMARY KEY, n int)",
          "CREATE TABLE ballast (v text)",
          "INSERT INTO t VALUES (1, 1), (2, 1), (3, 0)",
          "CREATE OR REPLACE FUNCTION gate() RETURNS int LANGUAGE plpgsql AS $$ BEGIN"
              + " RAISE NOTICE '%', nextval('effects'); PERFORM pg_advisory_xact_lock(1);"
              + " RETURN 0; END $$",
          "CREATE SEQUENCE IF NOT EXISTS effects",
          "SELECT pg_advisory_lock(1)");
      long table = Long.parseLong(rows(writer, "SELECT 't'::regclass::oid").getFirst());
      run(reader, "BEGIN ISOLATION LEVEL READ COMMITTED", "TABLE t");
      Future<String> outcome = threads.submit(() -> update(reader));
      while (rows(writer, "SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty()) {
        assertThat(outcome).isNotDone();
      }
      if (loss == Loss.LEASE_MOVE) {
        moveLeases(table, 1);
      }
      run(
          writer,
          "BEGIN",
          loss == Loss.LARGE_BEFORE ? FILL : "",
          change,
          loss == Loss.LARGE_AFTER ? FILL : "",
          "COMMIT");
      if (loss == Loss.LEASE_MOVE) {
        moveLeases(table, 2);
      }
      run(writer, "SELECT pg_advisory_unlock(1)");
      assertThat(outcome.get()).isEqualTo(expected);
    }
  }

  private static String update(Connection connection) {
    try {
      return String.join(
          " ", rows(connection, "UPDATE t SET n = 7 WHERE n > (SELECT gate()) RETURNING id"));
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  private static void moveLeases(long table, int to) {
    new TableLeases(CLUSTER.running().nodes().get(to - 1).node(), table).moveTo(new NodeId(to));
  }
}
