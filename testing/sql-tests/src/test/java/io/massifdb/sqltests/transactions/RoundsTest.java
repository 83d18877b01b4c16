package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What is sent in one go is run again as a whole, and once in effect, in whatever form it comes.
class RoundsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);
  private static final int CLIENTS = 6;
  private static final int EACH = 8;
  private static final int ALL = CLIENTS * EACH;

  /// Any two of them conflict, which shows at the commit.
  private static final String NEXT = "INSERT INTO numbers SELECT count(*) FROM numbers";

  private interface Work {
    void on(Connection connection) throws SQLException;
  }

  @BeforeEach
  void empty() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "DROP TABLE IF EXISTS numbers, marks",
          "CREATE TABLE numbers (n int)",
          "CREATE TABLE marks (n int)");
    }
  }

  @Test
  void aStatementThatIsDescribedFirst() throws Exception {
    together("extended", connection -> run(connection, NEXT));
    assertNumbers(ALL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "extended"})
  void severalStatements(String protocol) throws Exception {
    together(protocol, connection -> run(connection, NEXT + ";" + NEXT));
    assertNumbers(2 * ALL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "extended"})
  void aWholeBlock(String protocol) throws Exception {
    together(protocol, connection -> run(connection, "BEGIN;" + NEXT + ";" + NEXT + ";COMMIT"));
    assertNumbers(2 * ALL);
  }

  @Test
  void aBatchThatNamesItsStatement() throws Exception {
    together(
        "extended&prepareThreshold=1",
        connection -> {
          try (PreparedStatement next = connection.prepareStatement(NEXT)) {
            next.addBatch();
            next.addBatch();
            assertThat(next.executeBatch()).containsExactly(1, 1);
          }
        });
    assertNumbers(2 * ALL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "extended"})
  void whatWasCommittedIsNotDoneAgain(String protocol) throws Exception {
    together(
        protocol,
        connection ->
            mayConflict(
                connection,
                "BEGIN; INSERT INTO marks VALUES (1); COMMIT;"
                    + NEXT
                    + "; SELECT pg_sleep(0.005)"));
    try (Connection connection = CLUSTER.connect(0)) {
      assertThat(value(connection, "SELECT count(*) FROM marks")).isEqualTo(ALL);
      assertThat(value(connection, "SELECT count(*) FROM numbers"))
          .as("some met a conflict")
          .isLessThan(ALL);
    }
  }

  @Test
  void aLockOfTheSessionIsNotTakenTwice() throws Exception {
    together(
        "simple",
        connection -> {
          mayConflict(
              connection,
              "SELECT pg_advisory_lock(pg_backend_pid());" + NEXT + "; SELECT pg_sleep(0.005)");
          String unlock = "SELECT pg_advisory_unlock(pg_backend_pid())::int";
          assertThat(List.of(value(connection, unlock), value(connection, unlock)))
              .containsExactly(1L, 0L);
        });
  }

  @Test
  void eachTransactionHasItsOwnNow() throws SQLException {
    String now = "SELECT (extract(epoch FROM now()) * 1000)::int8, pg_sleep(0.01)";
    try (Connection connection = CLUSTER.connect(0)) {
      long first = value(connection, now);
      assertThat(value(connection, now)).isGreaterThan(first);
      run(connection, "BEGIN", "SELECT pg_sleep(0.01)");
      assertThat(value(connection, "SELECT (now() < statement_timestamp())::int")).isOne();
      long ofBlock = value(connection, now);
      assertThat(value(connection, now)).isEqualTo(ofBlock);
      run(connection, "COMMIT AND CHAIN");
      assertThat(value(connection, now)).isGreaterThan(ofBlock);
    }
  }

  private static void mayConflict(Connection connection, String sql) {
    try {
      run(connection, sql);
    } catch (SQLException e) {
      assertThat(e.getSQLState()).isEqualTo("40001");
    }
  }

  private static void together(String protocol, Work work) throws Exception {
    Callable<Integer> client =
        () -> {
          try (Connection connection =
              CLUSTER.connect(0, "massif", "massif?preferQueryMode=" + protocol)) {
            for (int i = 0; i < EACH; i++) {
              work.on(connection);
            }
          }
          return EACH;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Integer> done : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
        done.get();
      }
    }
  }

  private static void assertNumbers(int count) throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertThat(value(connection, "SELECT count(*) FROM numbers")).isEqualTo(count);
      assertThat(value(connection, "SELECT count(DISTINCT n) FROM numbers")).isEqualTo(count);
    }
  }

  private static long value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
