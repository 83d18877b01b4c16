package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A scan conflicts with a change exactly if the change alters what the scan takes from the row.
/// Each transaction here reads, is overtaken by another, and must commit above that other one.
class FilteredReadsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final String COMMITS = "commits";

  private Connection reader;
  private Connection writer;

  @BeforeAll
  static void create() throws SQLException {
    try (Connection connection = CLUSTER.connect(1)) {
      run(
          connection,
          "CREATE TABLE t (id int PRIMARY KEY, kind text, n int, other int)",
          "CREATE TABLE wanted (n int PRIMARY KEY)",
          "INSERT INTO wanted VALUES (10)",
          "CREATE TABLE witness (id int PRIMARY KEY, n int)",
          "INSERT INTO witness VALUES (1, 0)",
          "CREATE TABLE parent (id text PRIMARY KEY)",
          "CREATE TABLE held (id int PRIMARY KEY, parent text REFERENCES parent, n int)",
          "CREATE TABLE owned (id int PRIMARY KEY, parent text REFERENCES parent ON DELETE CASCADE"
              + " ON UPDATE CASCADE, n int)",
          "CREATE TABLE loose (id int PRIMARY KEY, parent text REFERENCES parent ON DELETE SET"
              + " NULL)");
    }
  }

  @BeforeEach
  void fill() throws SQLException {
    reader = CLUSTER.connect(1);
    writer = CLUSTER.connect(2);
    run(
        writer,
        "SET statement_timeout = '20s'",
        // If an automatic ANALYZE saw the table empty, joins would read all of it first.
        "BEGIN",
        "DELETE FROM t; DELETE FROM held; DELETE FROM loose; DELETE FROM parent",
        "INSERT INTO t VALUES (1, 'a', 10, 0), (2, 'b', 20, 0), (3, 'a', 30, 0), (4, 'b', 40, 0)",
        "COMMIT",
        "INSERT INTO parent VALUES ('p'), ('q'), ('r')",
        "INSERT INTO held VALUES (1, 'q', 0); INSERT INTO owned VALUES (1, 'p', 0), (2, 'q', 0)");
  }

  @AfterEach
  void close() throws SQLException {
    reader.close();
    writer.close();
  }

  /// Returns [#COMMITS] or the SQLSTATE. The reader's row of `witness` is read after the change, so
  /// its write goes above the change. No repeat of the transaction may hide the conflict, so
  /// repeats are off.
  private String outcomeAfter(String... changes) throws SQLException {
    run(writer, changes);
    var _ = rows(writer, "SELECT n FROM witness WHERE id = 1");
    try {
      run(reader, "UPDATE witness SET n = n + 1 WHERE id = 1", "COMMIT");
      return COMMITS;
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  private void begin(String level) throws SQLException {
    run(reader, "BEGIN ISOLATION LEVEL " + level, "SET LOCAL repeat_transactions = off");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT n FROM t WHERE kind = 'a'  | INSERT INTO t VALUES (9, 'b', 0, 0)    | commits
          SELECT n FROM t WHERE kind = 'a'  | INSERT INTO t VALUES (9, NULL, 0, 0)   | commits
          SELECT n FROM t WHERE kind = 'a'  | UPDATE t SET n = 0 WHERE id = 2        | commits
          SELECT n FROM t WHERE kind = 'a'  | DELETE FROM t WHERE id = 2             | commits
          SELECT n FROM t WHERE kind = 'a'  | UPDATE t SET other = 1                 | commits
          SELECT n FROM t WHERE kind = 'a'  | INSERT INTO t VALUES (9, 'a', 0, 0)    | 40001
          SELECT n FROM t WHERE kind = 'a'  | UPDATE t SET n = 0 WHERE id = 3        | 40001
          SELECT n FROM t WHERE kind = 'a'  | UPDATE t SET kind = 'a' WHERE id = 2   | 40001
          SELECT n FROM t WHERE kind = 'a'  | UPDATE t SET kind = 'b' WHERE id = 1   | 40001
          SELECT n FROM t WHERE kind = 'a'  | DELETE FROM t WHERE id = 1             | 40001
          SELECT * FROM t WHERE kind = 'a'  | UPDATE t SET other = 1                 | 40001
          SELECT count(*) FROM t            | UPDATE t SET n = n + 1                 | commits
          SELECT count(*) FROM t            | INSERT INTO t VALUES (9)               | 40001
          SELECT count(*) FROM t            | DELETE FROM t WHERE id = 4             | 40001
          SELECT sum(n) FROM t GROUP BY kind | UPDATE t SET other = 1                | commits
          SELECT sum(n) FROM t GROUP BY kind | UPDATE t SET n = 0 WHERE id = 4       | 40001
          SELECT id FROM t WHERE 5 / n > 1  | UPDATE t SET n = 7 WHERE id = 2        | commits
          SELECT id FROM t WHERE 5 / n > 1  | UPDATE t SET n = 0 WHERE id = 2        | 40001
          SELECT 5 / n FROM t WHERE kind = 'a' | UPDATE t SET n = 0 WHERE id = 2     | commits
          SELECT 5 / n FROM t WHERE kind = 'a' | UPDATE t SET n = 0 WHERE id = 1     | 40001
          SELECT id FROM t WHERE n < random() | UPDATE t SET n = -1 WHERE id = 2     | 40001
          SELECT id FROM t WHERE n < random() | UPDATE t SET other = 1               | commits
          SELECT id FROM t WHERE kind = current_user::text | INSERT INTO t VALUES (9, 'c') | commits
          SELECT id FROM t WHERE kind = current_user::text | INSERT INTO t VALUES (9, user) | 40001
          SELECT id FROM t WHERE n = (SELECT max(n) FROM wanted) | INSERT INTO t VALUES (9, '', 11) | commits
          SELECT id FROM t WHERE n = (SELECT max(n) FROM wanted) | INSERT INTO t VALUES (9, '', 10) | 40001
          SELECT id FROM t JOIN wanted USING (n) | INSERT INTO t VALUES (9, '', 10)  | 40001
          SELECT id FROM t WHERE kind = 'b' ORDER BY id LIMIT 1 | INSERT INTO t VALUES (0, 'a') | commits
          SELECT id FROM t WHERE kind = 'b' ORDER BY id LIMIT 1 | DELETE FROM t WHERE id = 4    | commits
          SELECT id FROM t WHERE kind = 'b' ORDER BY id LIMIT 1 | INSERT INTO t VALUES (0, 'b') | 40001
          SELECT id FROM t WHERE kind = 'a' ORDER BY id DESC LIMIT 1 | INSERT INTO t VALUES (9, 'b') | commits
          SELECT id FROM t WHERE kind = 'a' ORDER BY id DESC LIMIT 1 | INSERT INTO t VALUES (9, 'a') | 40001
          SELECT id FROM t WHERE kind = 'a' FOR UPDATE | UPDATE t SET n = 0 WHERE id = 2     | commits
          SELECT id FROM t WHERE kind = 'a' FOR UPDATE | INSERT INTO t VALUES (9, 'a')       | 40001
          UPDATE t SET n = 0 WHERE kind = 'a' | UPDATE t SET n = 1 WHERE kind = 'b'  | commits
          UPDATE t SET n = 0 WHERE kind = 'a' | INSERT INTO t VALUES (9, 'a')        | 40001
          DELETE FROM t WHERE kind = 'a'    | INSERT INTO t VALUES (9, 'b')          | commits
          DELETE FROM t WHERE kind = 'a'    | UPDATE t SET kind = 'a' WHERE id = 2   | 40001
          """)
  void aChangeConflictsIfItAltersTheResult(String read, String change, String expected)
      throws SQLException {
    begin("SERIALIZABLE");
    run(reader, read);
    assertThat(outcomeAfter(change)).isEqualTo(expected);
  }

  @Test
  void onlyTheVersionsAtTheTwoTimestampsCount() throws SQLException {
    begin("SERIALIZABLE");
    run(reader, "SELECT n FROM t WHERE kind = 'a'");
    assertThat(outcomeAfter("INSERT INTO t VALUES (9, 'a')", "DELETE FROM t WHERE id = 9"))
        .isEqualTo(COMMITS);
  }

  @ParameterizedTest
  @CsvSource({"b, commits", "a, 40001", "c, 40001"})
  void eachRunOfAStatementKeepsItsParameters(String inserted, String expected) throws SQLException {
    begin("SERIALIZABLE");
    try (PreparedStatement search = reader.prepareStatement("SELECT n FROM t WHERE kind = ?")) {
      for (String kind : List.of("a", "d", "e", "f", "g", "h", "c")) {
        search.setString(1, kind);
        search.executeQuery().close();
      }
    }
    assertThat(outcomeAfter("INSERT INTO t VALUES (9, '" + inserted + "')")).isEqualTo(expected);
  }

  @Test
  void aScanBeyondTheBoundOfMemoryIsValidatedAsAWhole() throws SQLException {
    begin("SERIALIZABLE");
    for (int i = 0; i < 12; i++) {
      run(reader, "SELECT n FROM t WHERE kind = repeat('x', 100000) || " + i);
    }
    run(reader, "SELECT n FROM t WHERE kind = repeat('y', 100000)");
    assertThat(outcomeAfter("INSERT INTO t VALUES (9, repeat('y', 100000))")).isEqualTo("40001");
  }

  @ParameterizedTest
  @CsvSource({"0, commits", "20000, 40001"})
  void manyChangedRowsAreJudgedPageByPage(int entering, String expected) throws SQLException {
    run(writer, "INSERT INTO t SELECT g, 'b', 0, 0 FROM generate_series(10, 20000) g");
    begin("SERIALIZABLE");
    run(reader, "SELECT n FROM t WHERE kind = 'a'");
    assertThat(
            outcomeAfter(
                "UPDATE t SET other = 1, kind = CASE id WHEN %d THEN 'a' ELSE kind END"
                    .formatted(entering)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ"})
  void theSearchForChildrenIgnoresThoseOfOtherParents(String level) throws SQLException {
    begin(level);
    run(reader, "DELETE FROM parent WHERE id IN ('p', 'r')");
    assertThat(
            outcomeAfter(
                "INSERT INTO held VALUES (2, 'q'); INSERT INTO owned VALUES (3, 'q')",
                "INSERT INTO loose VALUES (1, 'q'); UPDATE owned SET n = 1 WHERE id = 2",
                "DELETE FROM held WHERE id = 1"))
        .isEqualTo(COMMITS);
    assertThat(rows(writer, "SELECT id FROM owned ORDER BY id")).containsExactly("2", "3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ"})
  void aChangedKeyIgnoresTheChildrenOfOtherParents(String level) throws SQLException {
    begin(level);
    run(reader, "UPDATE parent SET id = 's' WHERE id = 'p'");
    assertThat(outcomeAfter("INSERT INTO held VALUES (2, 'q'); INSERT INTO owned VALUES (3, 'q')"))
        .isEqualTo(COMMITS);
    assertThat(rows(writer, "SELECT parent FROM owned WHERE id = 1")).containsExactly("s");
  }

  @ParameterizedTest
  @ValueSource(strings = {"held", "owned", "loose"})
  void aChildThatTheSnapshotLacksIsNotOrphaned(String table) throws SQLException {
    begin("REPEATABLE READ");
    run(reader, "SELECT count(*) FROM parent");
    run(writer, "INSERT INTO " + table + " VALUES (7, 'r')");
    String outcome;
    try {
      run(reader, "DELETE FROM parent WHERE id = 'r'");
      outcome = outcomeAfter();
    } catch (SQLException e) {
      outcome = e.getSQLState();
    }
    assertThat(outcome).isEqualTo("40001");
  }

  @Test
  void aPreparedTransactionIsValidatedByItsFilters() throws SQLException {
    begin("SERIALIZABLE");
    run(reader, "UPDATE t SET n = 0 WHERE kind = 'a'");
    run(writer, "INSERT INTO t VALUES (9, 'b')");
    run(reader, "PREPARE TRANSACTION 'filtered'", "COMMIT PREPARED 'filtered'");
    assertThat(rows(writer, "SELECT count(*) FROM t WHERE n = 0")).containsExactly("2");
  }

  @ParameterizedTest
  @CsvSource({"b, commits", "a, 40001"})
  void aScanOfAMirrorKeepsItsFilter(String kind, String expected) throws SQLException {
    String table = "mirrored_" + kind;
    run(
        writer,
        "CREATE TABLE " + table + " (id int PRIMARY KEY, kind text) WITH (local_reads = true)");
    String read = "SELECT id FROM " + table + " WHERE kind = 'a'";
    for (int i = 0; i < 20; i++) {
      run(reader, read);
    }
    begin("SERIALIZABLE");
    run(reader, read);
    assertThat(outcomeAfter("INSERT INTO %s VALUES (1, '%s')".formatted(table, kind)))
        .isEqualTo(expected);
  }
}
