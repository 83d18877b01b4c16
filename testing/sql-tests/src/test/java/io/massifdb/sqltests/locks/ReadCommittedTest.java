package io.massifdb.sqltests.locks;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.PGConnection;

/// Two transactions at READ COMMITTED wait, fail and end as they do on PostgreSQL, except that it
/// waits where a commit here checks again.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ReadCommittedTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

  /// Scenarios are paragraphs of steps: `session statement [=> outcome]`. The outcome `waits` is
  /// followed by a step `session ... [=> outcome]`. Session S is outside of a transaction.
  static Stream<Named<List<String>>> scenarios() throws IOException {
    return Stream.of(
            scenariosOf("read-committed.txt"),
            scenariosOf("row-locks.txt"),
            scenariosOf("key-changes.txt"),
            scenariosOf("second-tests.txt"),
            scenariosOf("merges.txt"))
        .flatMap(it -> it);
  }

  private static Stream<Named<List<String>>> scenariosOf(String file) throws IOException {
    try (InputStream in = ReadCommittedTest.class.getResourceAsStream(file)) {
      return Arrays.stream(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n\n", -1))
          .map(text -> text.lines().toList())
          .map(lines -> Named.of(lines.getFirst(), lines.subList(1, lines.size())));
    }
  }

  @BeforeAll
  static void create() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          // A new leaseholder lacks the outcomes of rows, so a waiting statement would run again.
          "SET CLUSTER SETTING allocator.home_nodes = off",
          "CREATE TABLE t (id int PRIMARY KEY, code int UNIQUE, kind int, n int)",
          "CREATE INDEX ON t (kind)",
          "CREATE TABLE ballast (text text)",
          "ALTER TABLE t SPLIT AT VALUES (3)",
          "CREATE TABLE child (id int PRIMARY KEY, ref int REFERENCES t ON DELETE CASCADE ON UPDATE"
              + " CASCADE, n int)");
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void endsAsOnPostgresql(List<String> steps) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        Connection a = CLUSTER.connect(0);
        Connection b = CLUSTER.connect(1);
        Connection s = CLUSTER.connect(2)) {
      run(
          s,
          "DELETE FROM t",
          "INSERT INTO t SELECT i, i * 10, i % 2, 0 FROM generate_series(1, 4) i",
          "INSERT INTO child VALUES (1, 1, 0), (2, 2, 0)");
      for (Connection each : List.of(a, b)) {
        // The server would hide a conflict of the first statement.
        run(each, "SET lock_timeout = '10s'", "BEGIN ISOLATION LEVEL READ COMMITTED", "TABLE t");
      }
      Map<Character, Connection> sessions = Map.of('A', a, 'B', b, 'S', s);
      Map<Character, Future<String>> running = new HashMap<>();
      for (String step : steps) {
        char name = step.charAt(0);
        String[] parts = step.substring(2).split(" => ", -1);
        String expected = parts.length > 1 ? parts[1] : "";
        if (!parts[0].equals("...")) {
          running.put(name, threads.submit(() -> outcome(sessions.get(name), parts[0])));
        }
        if (expected.equals("waits")) {

          while (outcome(s, "SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty()) {
            assertThat(running.get(name)).as(step).isNotDone();
          }
        } else {
          assertThat(running.get(name).get()).as(step).isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void cascadesWithoutAnIndexCommitSideBySide() throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Integer> each :
          IntStream.range(50, 54).mapToObj(id -> threads.submit(() -> deleteOften(id))).toList()) {
        var _ = each.get();
      }
    }
  }

  private static int deleteOften(int id) throws SQLException {
    try (Connection connection = CLUSTER.connect(id % 3)) {
      for (int i = 0; i < 100; i++) {
        run(
            connection,
            "INSERT INTO t VALUES (" + id + ")",
            "INSERT INTO child VALUES (%1$d, %1$d)".formatted(id),
            "BEGIN ISOLATION LEVEL READ COMMITTED",
            "DELETE FROM t WHERE id = " + id,
            "COMMIT");
      }
    }
    return id;
  }

  /// The first column of the rows, or the SQLSTATE.
  private static String outcome(Connection connection, String sql) throws IOException {
    try (Statement statement = connection.createStatement()) {
      if (sql.startsWith("COPY")) {
        StringWriter text = new StringWriter();
        connection.unwrap(PGConnection.class).getCopyAPI().copyOut(sql, text);
        return text.toString().strip().replace('\n', ' ');
      }
      List<String> values = new ArrayList<>();
      if (statement.execute(sql) && !sql.startsWith("EXPLAIN")) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          values.add(rows.getString(1));
        }
      }
      return String.join(" ", values);
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }
}
