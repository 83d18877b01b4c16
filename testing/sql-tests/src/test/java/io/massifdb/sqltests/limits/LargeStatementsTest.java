package io.massifdb.sqltests.limits;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Statements as large and deep as generated SQL, and the limits of `docs/sql/limits.md`.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class LargeStatementsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String SIMPLE_CASE = "CASE ~ WHEN 1 THEN 1 WHEN 2 THEN 2 ELSE 3 END";

  private Connection connection;

  @BeforeAll
  static void createTables() throws SQLException {
    try (Connection setup = CLUSTER.connect(0)) {
      run(
          setup,
          "CREATE TABLE t (id int PRIMARY KEY, a int)",
          "INSERT INTO t VALUES (1, 1), (2, 2), (3, 7), (4, NULL)");
    }
  }

  @BeforeEach
  void connect() throws SQLException {
    connection = CLUSTER.connect(0);
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 200})
  void nestedSimpleCase(int depth) throws SQLException {
    assertEquals(
        List.of("1", "2", "3", "3"),
        rows(connection, "SELECT " + nest(depth, SIMPLE_CASE, "a") + " FROM t ORDER BY id"));
    assertEquals("1", value("WITH q AS (SELECT 1) SELECT " + nest(depth, SIMPLE_CASE, "1")));
  }

  @Test
  void ctesThatEachJoinTheOneBeforeWithItself() throws SQLException {
    assertEquals("4|10", value(selfJoins(25) + "SELECT count(*), sum(a) FROM c25"));
  }

  @Test
  void viewsThatEachJoinTheOneBeforeWithItself() throws SQLException {
    run(
        connection,
        "CREATE VIEW v0 AS SELECT id, a FROM t",
        list(25, ";", "CREATE VIEW v# AS SELECT x.id, y.a FROM v@ x JOIN v@ y ON x.id = y.id"));
    assertEquals("4|10", value("SELECT count(*), sum(a) FROM v25"));
  }

  @Test
  void inListOfParameters() throws SQLException {
    int count = 16_000;
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT sum(id) FROM t WHERE id IN (" + list(count, ",", "?") + ")")) {
      for (int i = 1; i <= count; i++) {
        query.setInt(i, i + 2);
      }
      try (ResultSet result = query.executeQuery()) {
        assertTrue(result.next());
        assertEquals(7, result.getInt(1));
      }
    }
  }

  @Test
  void longChainsHaveNoLimitOfDepth() throws SQLException {
    assertEquals("4", value("SELECT count(*) FROM t WHERE " + list(2500, " OR ", "id = #")));
    assertEquals(
        "5050", value("SELECT sum(n) FROM (" + list(100, " UNION ALL ", "SELECT # n") + ") q"));
  }

  /// `~` is `a` once, and once an equal operand that is too large to be copied.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT CASE ~ WHEN 1 THEN 'x' WHEN 2.0 THEN 'y' END FROM t",
        "SELECT CASE ~ WHEN '1' THEN 0 WHEN NULL THEN 5 ELSE 6 / (a - 1) END FROM t",
        "SELECT CASE ~ WHEN 1 THEN CASE ~ + 1 WHEN 1 THEN 4 WHEN 2 THEN 5 END WHEN id THEN 6 END"
            + " FROM t",
        "SELECT CASE ~ WHEN 1 THEN (SELECT max(id) FROM t) WHEN (SELECT 2) THEN 0 END FROM t",
        "SELECT CASE sum(~) WHEN 1 THEN count(*) WHEN 2 THEN 9 END FROM t GROUP BY id",
        "SELECT CASE ~ WHEN 1 THEN 0 WHEN 2 THEN 0 END, count(*) FROM t GROUP BY CASE ~ WHEN 1 THEN"
            + " 0 WHEN 2 THEN 0 END",
        "SELECT CASE sum(~) OVER (ORDER BY id) WHEN 1 THEN rank() OVER (ORDER BY id) WHEN 3 THEN 9"
            + " END FROM t",
        "SELECT id, ~ NOT BETWEEN 2 AND 7, ~ BETWEEN SYMMETRIC 2 AND id FROM t",
        "SELECT id, (~, id) > (2, 1), (~, id) IN ((1, 1), (7, 3), (NULL, 2)) FROM t",
        "SELECT id FROM t WHERE ~ BETWEEN 2 AND 7",
        "SELECT id, k FROM t LEFT JOIN (SELECT id k FROM t) u ON ~ BETWEEN k AND k + 1",
        "SELECT id FROM t WHERE EXISTS (SELECT 1 FROM (SELECT id k FROM t) u WHERE ~ BETWEEN k AND"
            + " 2)",
        "SELECT id, (SELECT count(*) FROM (SELECT id k FROM t) u WHERE CASE ~ WHEN k THEN true WHEN"
            + " 7 THEN true END) FROM t"
      })
  void sharedOperandGivesTheAnswerOfACopiedOne(String query) throws SQLException {
    assertEquals(
        sorted(query.replace("~", "a")),
        sorted(query.replace("~", "(a" + " + 0".repeat(70) + ")")));
  }

  /// The readers of `c5` against those of the table that it equals.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT x.id, y.a FROM ~ x LEFT JOIN ~ y ON x.a = y.id",
        "SELECT id, (SELECT sum(a) FROM ~ y WHERE y.id < x.id) FROM ~ x",
        "SELECT id FROM ~ WHERE id NOT IN (SELECT a FROM ~ WHERE a > 1)",
        "SELECT a FROM ~ WHERE id > 1 UNION ALL (SELECT a FROM ~ ORDER BY id LIMIT 1)",
        "SELECT x.id, z.a FROM ~ x, LATERAL (SELECT a FROM ~ y WHERE y.id > x.id ORDER BY y.id"
            + " LIMIT 1) z"
      })
  void materializedCteGivesTheAnswerOfItsTable(String query) throws SQLException {
    assertEquals(sorted(query.replace("~", "t")), sorted(selfJoins(5) + query.replace("~", "c5")));
  }

  @Test
  void materializedCteFeedsWrites() throws SQLException {
    run(
        connection,
        "CREATE TABLE target (id int PRIMARY KEY, a int)",
        selfJoins(6) + "INSERT INTO target SELECT * FROM c6",
        selfJoins(6) + "UPDATE target SET a = c6.a + 1 FROM c6 WHERE c6.id = target.id",
        selfJoins(6) + "DELETE FROM target WHERE id IN (SELECT a FROM c6)");
    assertEquals(List.of("3|8", "4|null"), sorted("SELECT * FROM target"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CASE nextval('s') WHEN -1 THEN 1 WHEN -2 THEN 2 ELSE 3 END",
        "nextval('s') BETWEEN 0 AND 100",
        "nextval('s') BETWEEN SYMMETRIC 100 AND 0",
        "(nextval('s'), 1) > (100, 0)",
        "(nextval('s'), 1) IN ((-1, 1), (-2, 1))"
      })
  void volatileOperandIsEvaluatedOncePerRow(String expression) throws SQLException {
    run(connection, "DROP SEQUENCE IF EXISTS s", "CREATE SEQUENCE s");
    assertEquals(4, rows(connection, "SELECT " + expression + " FROM t").size());
    assertEquals("4", value("SELECT currval('s')"));
  }

  @Test
  void timeoutEndsPlanning() throws SQLException {
    run(connection, "SET statement_timeout = 200");
    // EXPLAIN executes nothing, and planning this takes many seconds.
    String keys = list(6000, ",", "a + #");
    assertRefused("57014", "EXPLAIN SELECT " + keys + " FROM t GROUP BY " + keys);
    run(connection, "RESET statement_timeout");
    assertEquals("1", value("SELECT 1"));
  }

  @Test
  void nestingIsLimited() throws SQLException {
    assertEquals("1", value("SELECT " + nest(500, "(~)", "1")));
    assertRefused("54001", "SELECT " + nest(501, "(~)", "1"));
    assertEquals("1", value("SELECT " + nest(1000, SIMPLE_CASE, "a") + " FROM t WHERE id = 1"));
    assertRefused("54001", "SELECT " + nest(1010, SIMPLE_CASE, "a") + " FROM t");
    assertEquals("2001", value("SELECT a" + " + a".repeat(2000) + " FROM t WHERE id = 1"));
    assertRefused("54001", "SELECT a" + " + a".repeat(2010) + " FROM t");
  }

  @Test
  void countsAreLimited() throws SQLException {
    String cube = "CUBE (" + list(13, ",", "a + #") + ")";
    assertEquals(
        "8192",
        value("SELECT count(*) FROM (SELECT 1 FROM t WHERE id = 1 GROUP BY " + cube + ") q"));
    assertEquals(
        "8192",
        value(
            "SELECT count(*) FROM (SELECT 1 FROM t WHERE id = 1 GROUP BY DISTINCT "
                + cube
                + ") q"));
    assertRefused("54011", "SELECT " + list(32_768, ",", "1"));
    assertRefused("54011", "CREATE TABLE wide (" + list(1601, ",", "c# int") + ")");
    assertRefused("54001", "SELECT 1 FROM t GROUP BY CUBE (" + list(17, ",", "a + #") + ")");
    assertRefused("54023", "SELECT grouping(" + list(32, ",", "a") + ") FROM t GROUP BY a");
  }

  @Test
  void sizesAreLimited() throws SQLException {
    run(connection, "CREATE TABLE big (id int PRIMARY KEY, s text)");
    assertRefused("54000", "INSERT INTO big VALUES (1, repeat('x', 3400001))");
    assertRefused("54000", "SELECT '{{{{{{{1}}}}}}}'::int[]");
    assertEquals("f", value("SELECT 1e-20000 = 0"));
    assertRefused("22003", "SELECT 1e-999999999");
    assertRefused("54000", "SELECT '" + "x".repeat(64 << 20) + "'");
    assertEquals("1", value("SELECT 1"));
  }

  private void assertRefused(String state, String sql) {
    SQLException error = assertThrows(SQLException.class, () -> run(connection, sql));
    assertEquals(state, error.getSQLState(), error.getMessage());
  }

  private String value(String sql) throws SQLException {
    return String.join("\n", rows(connection, sql));
  }

  private List<String> sorted(String sql) throws SQLException {
    return rows(connection, sql).stream().sorted().toList();
  }

  private static String selfJoins(int count) {
    return "WITH c0 AS (SELECT id, a FROM t), "
        + list(count, ", ", "c# AS (SELECT x.id, y.a FROM c@ x JOIN c@ y ON x.id = y.id)")
        + " ";
  }

  /// In the pattern `#` is the item's number, from 1, and `@` the number before it.
  private static String list(int count, String separator, String pattern) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> pattern.replace("#", "" + i).replace("@", "" + (i - 1)))
        .collect(Collectors.joining(separator));
  }

  private static String nest(int depth, String pattern, String core) {
    String nested = core;
    for (int i = 0; i < depth; i++) {
      nested = pattern.replace("~", nested);
    }
    return nested;
  }
}
