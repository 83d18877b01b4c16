package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.awaitLockWait;
import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A DELETE whose rows the ranges erase must leave what any other DELETE leaves.
@Timeout(120)
class ErasedRowsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  /// A statement is large from 8,192 rows on.
  private static final int ROWS = 24_000;

  private static final String TABLE = "CREATE TABLE t (id int PRIMARY KEY, n int, s text);";
  private static final String INDEXED = TABLE + "CREATE INDEX ON t (s);";
  private static final String SOURCE =
      "(SELECT g AS id, g % 10 AS n, md5(g::text) AS s FROM generate_series(1, " + ROWS + ") g) v";

  private Connection connection;

  @BeforeEach
  void connect() throws SQLException {
    connection = CLUSTER.connect(1);
    run(connection, "DROP TABLE IF EXISTS t CASCADE");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  /// A load that creates the table would be another case, so the rows are written as intents.
  private void create(String definition) throws SQLException {
    run(connection, definition, "INSERT INTO t (id, n, s) SELECT * FROM " + SOURCE);
  }

  private static long delete(Connection by, String condition) throws SQLException {
    try (Statement statement = by.createStatement()) {
      return statement.executeLargeUpdate("DELETE FROM t WHERE " + condition);
    }
  }

  private void assertLeft(String condition) throws SQLException {
    assertThat(rows(connection, "SELECT count(*), sum(id) FROM t"))
        .isEqualTo(
            rows(connection, "SELECT count(*), sum(id) FROM " + SOURCE + " WHERE " + condition));
    assertThat(rows(connection, "CHECK TABLE t")).isEmpty();
  }

  static Stream<Arguments> tables() {
    return Stream.of(
        Arguments.of(INDEXED, "id > 10"),
        Arguments.of(INDEXED, "n <> 3"),
        Arguments.of(INDEXED, "n < 4 AND (id < 23000 OR n = 0)"),
        Arguments.of(
            """
            CREATE TABLE t (id int, n int, s text COLLATE "en-x-icu", k numeric DEFAULT 1.50,
              PRIMARY KEY (k, s, id));
            CREATE UNIQUE INDEX ON t (nullif(id, n + 20000) DESC) INCLUDE (n);
            CREATE INDEX ON t (upper(s) DESC) WHERE n = 1;
            CREATE INDEX ON t USING gin ((ARRAY[n]))
            """,
            "n <> 3"),
        Arguments.of("CREATE TABLE t (id int, n int, s text UNIQUE)", "true"),
        Arguments.of(
            """
            CREATE TABLE t (id int PRIMARY KEY, n int, s text) PARTITION BY RANGE (id);
            CREATE TABLE t1 PARTITION OF t FOR VALUES FROM (0) TO (14000);
            CREATE TABLE t2 (s text, n int, id int NOT NULL);
            ALTER TABLE t ATTACH PARTITION t2 DEFAULT;
            CREATE INDEX ON t (s)
            """,
            "n <> 3"),
        Arguments.of(INDEXED + "ALTER TABLE t SPLIT AT VALUES (15000), (20000)", "id <> 17000"));
  }

  @ParameterizedTest
  @MethodSource("tables")
  void theRowsAndTheirEntriesGo(String definition, String condition) throws SQLException {
    create(definition);
    String moment = rows(connection, "SELECT massif_cluster_time()::text").getFirst();
    String expected =
        rows(connection, "SELECT count(*) FROM " + SOURCE + " WHERE " + condition).getFirst();
    run(connection, "SELECT pg_sleep(0.01)");

    assertThat(delete(connection, condition)).isEqualTo(Long.parseLong(expected));

    assertLeft("NOT (" + condition + ")");
    assertThat(rows(connection, "SELECT count(*) FROM t AS OF SYSTEM TIME '" + moment + "'"))
        .containsExactly("" + ROWS);
  }

  @Test
  void aSavepointBringsThemBackAndAnInsertReplacesThem() throws SQLException {
    create(TABLE + "CREATE UNIQUE INDEX ON t (s)");
    run(connection, "BEGIN", "SAVEPOINT a", "DELETE FROM t", "ROLLBACK TO a", "COMMIT");
    assertLeft("true");
    assertThat(rows(connection, "SELECT * FROM massif_table_changes('t') WHERE updated > 0"))
        .isEmpty();

    run(connection, "BEGIN", "DELETE FROM t");
    assertThat(rows(connection, "SELECT count(*) FROM t WHERE s > ''")).containsExactly("0");
    run(
        connection,
        "INSERT INTO t SELECT * FROM " + SOURCE + " WHERE n = 1 OR id > 22000",
        "COMMIT");
    assertLeft("n = 1 OR id > 22000");
  }

  @Test
  void aTableAndAnIndexOfTheSameTransactionAreErasedToo() throws SQLException {
    run(
        connection,
        "BEGIN ISOLATION LEVEL REPEATABLE READ",
        "CREATE TABLE t AS SELECT * FROM " + SOURCE,
        "CREATE INDEX ON t (s)");
    assertThat(delete(connection, "n <> 3")).isEqualTo(ROWS * 9 / 10);
    run(connection, "COMMIT");
    assertLeft("n = 3");
  }

  @Test
  void aFailingConditionDeletesNothing() throws SQLException {
    create(INDEXED);

    assertThatThrownBy(() -> delete(connection, "1 / (id - 20000) < 5"))
        .hasMessageContaining("division by zero");

    assertLeft("true");
  }

  @Test
  void atReadCommittedItWaitsForAWriterAndTestsItsRowsAgain() throws Exception {
    create(INDEXED);
    run(connection, "SET default_transaction_isolation = 'read committed'");
    try (Connection other = CLUSTER.connect(2)) {
      run(
          other,
          "BEGIN",
          "UPDATE t SET n = 3 WHERE id = 20000",
          "UPDATE t SET s = 'new' WHERE id = 21000");
      FutureTask<Long> deletion = new FutureTask<>(() -> delete(connection, "n <> 3"));
      Thread.ofVirtual().start(deletion);
      awaitLockWait(other, deletion);
      run(other, "COMMIT");

      assertThat(deletion.get()).isEqualTo(ROWS * 9 / 10 - 1);
    }
    assertLeft("n = 3 OR id = 20000");
  }

  @Test
  void aRowThatArrivesBeforeTheCommitIsAPhantomOnlyIfItMatches() throws SQLException {
    create(INDEXED);
    run(connection, "DELETE FROM t WHERE id IN (20003, 20004)");
    try (Connection other = CLUSTER.connect(2)) {
      run(connection, "BEGIN", "DELETE FROM t WHERE n <> 3");
      run(other, "INSERT INTO t SELECT * FROM " + SOURCE + " WHERE id = 20004");
      // This read moves the commit above the insert.
      assertThat(rows(other, "SELECT n FROM t WHERE id = 22000")).containsExactly("0");
      assertThatThrownBy(() -> run(connection, "COMMIT")).hasMessageContaining("serialize");

      run(connection, "BEGIN", "DELETE FROM t WHERE n <> 3");
      run(other, "INSERT INTO t SELECT * FROM " + SOURCE + " WHERE id = 20003");
      assertThat(rows(other, "SELECT n FROM t WHERE id = 22000")).containsExactly("0");
      run(connection, "COMMIT");
    }
    assertLeft("n = 3");
  }

  @Test
  void aPreparedDeletionHoldsItsRowsUntilItIsDecided() throws SQLException {
    create(INDEXED);
    run(connection, "BEGIN", "DELETE FROM t WHERE id > 5", "PREPARE TRANSACTION 'erased rows'");

    assertThatThrownBy(() -> rows(connection, "SELECT FROM t WHERE id = 20000 FOR UPDATE NOWAIT"))
        .hasMessageContaining("could not obtain lock");
    run(connection, "COMMIT PREPARED 'erased rows'");

    assertLeft("id <= 5");
  }
}
