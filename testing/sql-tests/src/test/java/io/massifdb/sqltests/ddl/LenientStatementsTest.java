package io.massifdb.sqltests.ddl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What PostgreSQL refuses and released versions took goes on working.
final class LenientStatementsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @BeforeAll
  static void createTable() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Statement statement = one.createStatement()) {
      statement.execute("CREATE TABLE t (id int PRIMARY KEY, a int)");
      statement.execute("INSERT INTO t VALUES (1, 10), (2, 20)");
      statement.execute(
          "CREATE VIEW v AS SELECT a AS k FROM t, (SELECT NULL AS x) q WHERE coalesce(x, 1) = 1"
              + " ORDER BY -k");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          SELECT a + 1 AS k FROM t ORDER BY -k => 21 11
          SELECT count(*) AS n FROM t GROUP BY a ORDER BY n + 1 => 1 1
          SELECT * FROM v => 20 10
          SELECT id FROM t UNION SELECT a FROM t ORDER BY -id => 20 10 2 1
          SELECT id FROM t ORDER BY 'x', id => 1 2
          SELECT DISTINCT ON (a % 10) id FROM t ORDER BY id DESC => 2
          SELECT coalesce(x, 1) FROM (SELECT NULL AS x) q => 1
          SELECT count(*) FROM t WHERE id IN (SELECT NULL UNION SELECT NULL) => 0
          SELECT count(x + 1) FROM (VALUES (NULL), (NULL)) q (x) => 0
          INSERT INTO t SELECT 3, NULL UNION ALL SELECT 4, NULL RETURNING id => 3 4
          UPDATE t SET a = x FROM (VALUES (1, NULL)) q (i, x) WHERE id = i RETURNING a => null
          UPDATE t SET (a) = 1 WHERE id = 1 RETURNING a => 1
          WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 0.5 FROM r WHERE n < 2) TABLE r => 1 1.5 2.0
          WITH RECURSIVE r (p, n) AS (SELECT NULL, 1 UNION ALL SELECT n, n + 1 FROM r WHERE n < 3) TABLE r => null 1 2
          WITH RECURSIVE r (s) AS (SELECT 'a'::varchar(1) UNION SELECT left(s || 'b', 3) FROM r) TABLE r => a ab abb
          SELECT sum(a) OVER w FROM t WINDOW w AS (b ORDER BY id), b AS () ORDER BY 1 => 10 30
          SELECT percentile_cont(0.5 ORDER BY a) FROM t => 15
          SELECT x.id FROM (t) x ORDER BY 1 => 1 2
          SELECT count(*) FROM t, t u JOIN t w ON w.id = t.id => 4
          """)
  void answers(String sql, String firstColumn) throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Statement statement = one.createStatement()) {
      one.setAutoCommit(false);
      assertThat(column(statement, sql)).isEqualTo(firstColumn);
      one.rollback();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          SELECT a + 1 AS k FROM t ORDER BY -k => 21 11
          SELECT count(*) AS n FROM t GROUP BY a ORDER BY n + 1 => 1 1
          SELECT id FROM t UNION SELECT a FROM t ORDER BY -id => 20 10 2 1
          SELECT id AS k FROM t UNION SELECT a FROM t EXCEPT SELECT 2 ORDER BY -k => 20 10 1
          (SELECT id FROM t LIMIT 5) ORDER BY -id => 2 1
          VALUES (1), (2) ORDER BY -column1 => 2 1
          SELECT id FROM t ORDER BY 'x', id DESC => 2 1
          SELECT id, 1 AS k FROM t ORDER BY k, id DESC => 2 1
          SELECT count(*), 1 AS k FROM t GROUP BY k => 2
          SELECT coalesce(x, 1) FROM (SELECT NULL AS x) q => 1
          SELECT count(*) FROM t WHERE id IN (SELECT NULL UNION SELECT NULL) => 0
          SELECT count(x + 1) FROM (VALUES (NULL), (NULL)) q (x) => 0
          SELECT t FROM t ORDER BY id => (1,10) (2,20)
          """)
  void viewsAnswerAlikeAfterTwoDumps(String query, String firstColumn) throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Statement statement = one.createStatement()) {
      one.setAutoCommit(false);
      String text = query;
      for (int i = 0; i < 3; i++) {
        statement.execute("CREATE VIEW copy" + i + " (first) AS " + text);
        assertThat(column(statement, "SELECT first FROM copy" + i)).as(text).isEqualTo(firstColumn);
        text = column(statement, "SELECT pg_get_viewdef('copy" + i + "')");
      }
      one.rollback();
    }
  }

  @Test
  void columnOfARowConstantIsNotDropped() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Statement statement = one.createStatement()) {
      statement.execute("CREATE TABLE pair (x int, y int)");
      statement.execute("CREATE VIEW origin AS SELECT ('(0,1)'::pair).x");
      assertThatThrownBy(() -> statement.execute("ALTER TABLE pair DROP y"))
          .hasMessageContaining("view origin has a value of its row type");
    }
  }

  private static String column(Statement statement, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return String.join(" ", values);
  }
}
