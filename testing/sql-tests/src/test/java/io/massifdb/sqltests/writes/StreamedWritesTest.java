package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/// Statements that write while they read, and whose index entries wait for their end. With little
/// `work_mem`, a few hundred rows take that path.
@Tag("slow")
final class StreamedWritesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String TABLES =
      """
      CREATE TABLE t (id int PRIMARY KEY, n int, s text, u text, tags int[]);
      CREATE INDEX ON t (s) INCLUDE (n);
      CREATE INDEX ON t (n) WHERE n % 2 = 0;
      CREATE UNIQUE INDEX ON t (lower(u));
      CREATE INDEX ON t USING gin (tags);
      CREATE TABLE c (id int PRIMARY KEY, t int REFERENCES t ON UPDATE CASCADE ON DELETE CASCADE);
      CREATE INDEX ON c (t);
      CREATE TABLE p (id int PRIMARY KEY, s text) PARTITION BY HASH (id);
      CREATE TABLE p0 PARTITION OF p FOR VALUES WITH (MODULUS 2, REMAINDER 0);
      CREATE TABLE p1 (s text, id int NOT NULL);
      ALTER TABLE p ATTACH PARTITION p1 FOR VALUES WITH (MODULUS 2, REMAINDER 1);
      CREATE INDEX ON p (s);
      CREATE FUNCTION drop_row(k int) RETURNS int LANGUAGE plpgsql AS
        'BEGIN IF k = 1150 THEN DELETE FROM p WHERE id = 20001; END IF; RETURN k; END';
      CREATE FUNCTION hidden(k int) RETURNS int STABLE LANGUAGE plpgsql AS
        'BEGIN RETURN drop_row(k); END'
      """;

  private static final List<String> STATEMENTS =
      List.of(
          "INSERT INTO t SELECT g, g, md5(g::text), CASE WHEN g % 9 > 0 THEN md5('u' || g) END,"
              + " ARRAY[g % 7] FROM generate_series(1, 1200) g",
          "INSERT INTO t SELECT id + 1200, n, s FROM t",
          "INSERT INTO t SELECT 5000 - id, n, s, u FROM t",
          "INSERT INTO c SELECT id, id FROM t WHERE id % 2 = 0",
          "UPDATE t SET n = n + 1 RETURNING id, n",
          "UPDATE t SET s = 'z' || s, tags = tags || 8 WHERE s > '4'",
          "UPDATE t SET n = 1 / (2300 - id)",
          "UPDATE t SET n = c.id FROM c WHERE t.id = c.id % 700",
          "UPDATE t SET id = id + 1, u = upper(u)",
          "UPDATE c SET t = t + 1",
          "UPDATE c SET t = t - 1",
          "INSERT INTO t SELECT id + 300, 0, 'up' FROM t ON CONFLICT (id) DO UPDATE SET s ="
              + " 'again'",
          "INSERT INTO p SELECT id, s FROM t",
          "INSERT INTO p SELECT 9000 - id % 2000, s FROM t",
          "UPDATE p SET s = md5(s)",
          "UPDATE p SET id = id + 10001 WHERE id % 3 = 0",
          "DELETE FROM p WHERE id NOT IN (SELECT id FROM c) RETURNING s",
          "WITH d AS (DELETE FROM t WHERE id > 1500 RETURNING *) INSERT INTO t SELECT * FROM d",
          "DELETE FROM t WHERE id > 100");

  private static int schemas;

  private static Connection connect(String schema, String... settings) throws SQLException {
    Connection connection = CLUSTER.connect(0);
    run(connection, "CREATE SCHEMA IF NOT EXISTS " + schema, "SET search_path = " + schema);
    run(connection, settings);
    return connection;
  }

  private static Connection connectWithTables(String... settings) throws SQLException {
    Connection connection = connect("s" + ++schemas, settings);
    run(connection, TABLES);
    return connection;
  }

  /// With much memory, these statements read all their input first and sort nothing.
  @Test
  void resultsAreThoseOfSmallStatements() throws SQLException {
    List<String> expected = outcomes("64MB", "serializable", false);
    assertThat(expected).contains("23505", "22012", "23503");
    assertThat(outcomes("64kB", "serializable", false)).isEqualTo(expected);
    assertThat(outcomes("64kB", "read committed", true)).isEqualTo(expected);
  }

  private static List<String> outcomes(String memory, String level, boolean inBlock)
      throws SQLException {
    List<String> outcomes = new ArrayList<>();
    try (Connection connection =
        connectWithTables(
            "SET work_mem = '" + memory + "'",
            "SET default_transaction_isolation = '" + level + "'")) {
      run(connection, inBlock ? "BEGIN" : "");
      for (String sql : STATEMENTS) {
        run(connection, inBlock ? "SAVEPOINT s" : "");
        try (Statement statement = connection.createStatement()) {
          outcomes.add(
              sql.matches(".*RETURNING [a-z, ]*")
                  ? rows(connection, sql).stream().sorted().toList().toString()
                  : sql + ": " + statement.executeUpdate(sql));
        } catch (SQLException e) {
          outcomes.add(e.getSQLState());
          run(connection, inBlock ? "ROLLBACK TO s" : "");
        }
      }
      run(connection, inBlock ? "COMMIT" : "");
      for (String table : List.of("t", "c", "p")) {
        outcomes.addAll(rows(connection, "SELECT * FROM " + table + " ORDER BY id"));
        assertIntact(connection, table);
      }
    }
    return outcomes;
  }

  private static void assertIntact(Connection connection, String table) throws SQLException {
    assertThat(rows(connection, "CHECK TABLE " + table)).isEmpty();
  }

  /// If all 60 MB were computed first, the last row's error would come before the second one's.
  @Test
  void anUpdateWhoseTableWidensItsRowsWorksInParts() throws SQLException {
    try (Connection connection = connect("widened")) {
      run(
          connection,
          "CREATE TABLE w (id int PRIMARY KEY, n int CHECK (id < 600 OR n = 1),"
              + " s text GENERATED ALWAYS AS (repeat('x', n)) STORED)",
          "INSERT INTO w SELECT g, 1 FROM generate_series(1, 600) g");
      assertThatThrownBy(() -> rows(connection, "UPDATE w SET n = 100000 RETURNING 1 / (id - 2)"))
          .hasMessageContaining("division by zero");
      assertThat(rows(connection, "UPDATE w SET n = 100000 WHERE id <= 50 RETURNING length(s)"))
          .hasSize(50)
          .containsOnly("100000");
    }
  }

  /// Without a savepoint the keys are checked by a flush, with one by locking reads.
  @ParameterizedTest
  @ValueSource(strings = {"", "SAVEPOINT s"})
  void aDuplicateInABlockFailsItsOwnStatement(String savepoint) throws SQLException {
    try (Connection connection = connect("block" + ++schemas, "SET work_mem = '64kB'")) {
      String insert = "INSERT INTO u SELECT g, md5(g::text) FROM generate_series(%d, %d) g";
      run(
          connection,
          "CREATE TABLE u (id int PRIMARY KEY, e text UNIQUE)",
          "INSERT INTO u VALUES (0, md5('1500'))",
          "BEGIN",
          savepoint,
          insert.formatted(1, 1000));
      assertThat(rows(connection, "SELECT id FROM u WHERE e = md5('7')")).containsExactly("7");
      assertThatThrownBy(() -> run(connection, insert.formatted(1001, 2000)))
          .hasMessageContaining("u_e_key");
      run(connection, savepoint.isEmpty() ? "" : "ROLLBACK TO s", "COMMIT");
      assertThat(rows(connection, "SELECT count(*) FROM u")).containsExactly("1");
      assertIntact(connection, "u");
    }
  }

  @Test
  void aKeyThatWasReadAsAbsentIsAConflictAndNoDuplicate() throws SQLException {
    try (Connection large = connect("absent", "SET work_mem = '64kB'");
        Connection other = connect("absent")) {
      run(large, "CREATE TABLE u (id int PRIMARY KEY, e text)");
      run(large, "BEGIN", "SELECT FROM u WHERE id = 900");
      run(other, "INSERT INTO u VALUES (900)");
      assertThatThrownBy(() ->
              run(large, "INSERT INTO u SELECT g, md5(g::text) FROM generate_series(1, 999) g"))
          .isInstanceOfSatisfying(
              SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo("40001"));
    }
  }

  /// The function claims to be stable, so the INSERT works in batches.
  @Test
  void aRoutineThatDeletesANewRowFindsItsEntries() throws SQLException {
    try (Connection connection = connectWithTables("SET work_mem = '64kB'")) {
      run(
          connection,
          "INSERT INTO p SELECT 20000 + hidden(g), md5(g::text) FROM generate_series(1, 1200) g");
      assertThat(rows(connection, "SELECT count(*), min(id) FROM p")).containsExactly("1199|20002");
      assertIntact(connection, "p");
    }
  }

  @Test
  void copyNamesTheLineOfADuplicateAndLeavesNoEntries() throws SQLException, IOException {
    try (Connection connection = connectWithTables("SET work_mem = '64kB'")) {
      IntFunction<String> line = i -> "%d\ts%d\tu%d\n".formatted(i * 7 % 3001, i % 50, i % 2500);
      assertThatThrownBy(() -> copy(connection, 3_000, line)).hasMessageContaining("line 2501");
      run(connection, "BEGIN", "SAVEPOINT s");
      assertThatThrownBy(() -> copy(connection, 3_000, line)).hasMessageContaining("line 2501");
      run(connection, "ROLLBACK TO s", "SAVEPOINT t", "COMMIT");
      copy(connection, 2_400, line);
      assertThat(rows(connection, "SELECT count(*) FROM t WHERE s = 's7'")).containsExactly("48");
      assertIntact(connection, "t");
    }
  }

  /// The duplicate lies in an early batch, and only a later flush finds it.
  @ParameterizedTest
  @ValueSource(strings = {"serializable", "repeatable read", "read committed"})
  void copyInABlockChecksLateAndStillNamesTheLine(String level) throws SQLException, IOException {
    String setting = "SET default_transaction_isolation = '" + level + "'";
    try (Connection connection = connect(level.replace(' ', '_') + "_copy", setting)) {
      run(
          connection,
          "CREATE TABLE t (u text UNIQUE, n int, s text, id int PRIMARY KEY)",
          "INSERT INTO t VALUES ('taken', 0, '', -1)");
      for (String duplicate :
          List.of("-1\ts\tfree\n", "0\ts\ttaken\n", "7\ts\tfree\n", "0\ts\tu7\n")) {
        run(connection, "BEGIN");
        assertThatThrownBy(() -> copy(connection, 40_000, i -> i == 35_000 ? duplicate : line(i)))
            .isInstanceOfSatisfying(
                SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23505"))
            .satisfies(e -> assertThat(e.getMessage()).containsOnlyOnce("COPY t, line 35000"));
        run(connection, "ROLLBACK");
      }
      run(connection, "BEGIN");
      copy(connection, 5_000, StreamedWritesTest::line);
      assertThat(rows(connection, "SELECT id FROM t WHERE u = 'u4321'")).containsExactly("4321");
      // A check at once would have locked each key, and its flush comes only with the commit.
      assertThat(rows(connection, "SELECT count(*) FROM pg_locks WHERE locktype = 'tuple'"))
          .containsExactly("0");
      run(connection, "COMMIT");
      assertThat(rows(connection, "SELECT count(*) FROM t")).containsExactly("5001");
      assertIntact(connection, "t");
    }
  }

  private static String line(int id) {
    return id + "\ts\tu" + id + "\n";
  }

  private static void copy(Connection connection, int rows, IntFunction<String> line)
      throws SQLException, IOException {
    String text = IntStream.rangeClosed(1, rows).mapToObj(line).collect(Collectors.joining());
    connection
        .unwrap(PGConnection.class)
        .getCopyAPI()
        .copyIn("COPY t (id, s, u) FROM STDIN", new StringReader(text));
  }

  /// The UPDATE has flushed most of its 12 MB when it reaches the rows of the other transaction.
  @ParameterizedTest
  @ValueSource(strings = {"serializable", "read committed"})
  void anUpdateThatHasFlushedWaitsForAWriterAndLosesNothing(String level)
      throws SQLException, InterruptedException, ExecutionException {
    String schema = level.replace(' ', '_') + "_wait";
    try (Connection large = connect(schema, "SET default_transaction_isolation = '" + level + "'");
        Connection small = connect(schema)) {
      run(
          large,
          "CREATE TABLE w (id int PRIMARY KEY, n int, pad text)",
          "CREATE INDEX ON w (n)",
          "INSERT INTO w SELECT g, 0, repeat('x', 10000) FROM generate_series(1, 1200) g");
      run(
          small,
          "BEGIN",
          "UPDATE w SET n = 100 WHERE id = 1150",
          "DELETE FROM w WHERE id = 1190",
          "UPDATE w SET id = 1190 WHERE id = 1160");
      FutureTask<List<String>> update =
          new FutureTask<>(() -> rows(large, "UPDATE w SET n = n + 1 RETURNING id"));
      Thread.ofVirtual().start(update);
      try (Connection watcher = connect(schema)) {
        TestCluster.awaitLockWait(watcher, update);
      }
      run(small, "COMMIT");
      assertThat(update.get()).hasSize(1199).doesNotHaveDuplicates();
      assertThat(rows(small, "SELECT n, count(*) FROM w GROUP BY n ORDER BY n"))
          .containsExactly("1|1198", "101|1");
      assertIntact(small, "w");
    }
  }
}
