package io.massifdb.sqltests.ddl;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.store.CatalogCommit;
import io.massifdb.server.node.Node;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A query that PostgreSQL refuses fails, unless it is part of a stored definition.
final class LenientStatementsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @BeforeAll
  static void createTable() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Statement statement = one.createStatement()) {
      statement.execute("CREATE TABLE t (id int PRIMARY KEY, a int)");
      statement.execute("INSERT INTO t VALUES (1, 10), (2, 20)");
      statement.execute("CREATE ROLE reader; GRANT SELECT ON t TO reader");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          SELECT id AS k FROM t ORDER BY -k LIMIT 1 => 42703 => 2
          SELECT id FROM t UNION SELECT 0 ORDER BY -id LIMIT 1 => 0A000 => 2
          SELECT id FROM t ORDER BY 'x', id LIMIT 1 => 42601 => 1
          SELECT DISTINCT ON (a % 10) id FROM t ORDER BY id DESC => 42P10 => 2
          SELECT coalesce(x, 1) FROM (SELECT NULL AS x) q => 42804 => 1
          WITH RECURSIVE r (n) AS (SELECT 0 UNION ALL SELECT n + 0.5 FROM r WHERE n < 1) TABLE r => 42804 => 1
          SELECT count(*) OVER w FROM t WINDOW w AS (b ORDER BY id), b AS () => 42704 => 1 2
          SELECT t.id FROM t, t u JOIN t w ON w.id = t.id + 1 => 42P01 => 1
          WITH RECURSIVE r (s) AS (SELECT 'a'::varchar(1) UNION SELECT left(s || 'b', 2) FROM r) SELECT length(s) FROM r => 42804 => 1 2
          """)
  void onlyAStoredDefinitionMayHave(String query, String state, String ids) throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Statement statement = one.createStatement()) {
      String condition = "key IN (" + query + ")";
      statement.execute("DROP TABLE IF EXISTS guarded");
      statement.execute("CREATE TABLE guarded AS SELECT id AS key FROM t");
      for (String sql :
          List.of(
              query,
              "CREATE VIEW refused AS " + query,
              "CREATE POLICY refused ON guarded USING (" + condition + ")",
              "CREATE PROCEDURE refused() BEGIN ATOMIC " + query + "; END")) {
        assertThatThrownBy(() -> statement.execute(sql), "%s", sql)
            .hasFieldOrPropertyWithValue("SQLState", state);
      }
      statement.execute("CREATE POLICY p ON guarded USING (false)");
      plant(statement, "'guarded'::regclass", condition);
      statement.execute(
          "CREATE OR REPLACE FUNCTION keys() RETURNS SETOF int BEGIN ATOMIC SELECT 0; END");
      plant(
          statement,
          "'keys'::regproc",
          "SELECT key FROM guarded WHERE " + condition + " ORDER BY 1");
      assertThat(column(statement, "SELECT keys()")).isEqualTo(ids);
      statement.execute("ALTER TABLE guarded ENABLE ROW LEVEL SECURITY");
      statement.execute("GRANT SELECT ON guarded TO reader; SET ROLE reader");
      assertThat(column(statement, "SELECT key FROM guarded ORDER BY 1")).isEqualTo(ids);
    }
  }

  /// Replaces the object's one definition in the catalog, where no statement could put this text.
  private static void plant(Statement statement, String object, String text) throws SQLException {
    long id = Long.parseLong(column(statement, "SELECT " + object + "::oid"));
    Node node = requireNonNull(CLUSTER.running().nodes().getFirst().node());
    Transaction writer = node.transactions().begin(IsolationLevel.SERIALIZABLE, false);
    CatalogCommit commit =
        node.catalog()
            .write(
                writer,
                catalog ->
                    Definitions.rewritten(
                        catalog.relation(id).orElseThrow(),
                        it -> it.isBody() ? StoredText.resolved(text) : text,
                        catalog))
            .orElseThrow();
    writer.commit();
    node.catalog().publish(commit, Set.of(), () -> {});
  }

  @Test
  void aStoredBodyKeepsAKeyWordAsItsName() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Statement statement = one.createStatement()) {
      statement.execute(
          """
          SET check_function_bodies = off;
          CREATE FUNCTION plain() RETURNS int LANGUAGE sql AS 'SELECT day FROM (SELECT 1 day) binary';
          CREATE FUNCTION procedural() RETURNS int LANGUAGE plpgsql
            AS 'DECLARE verbose int := 1; BEGIN RETURN (SELECT verbose + 1 year); END';
          RESET check_function_bodies
          """);
      assertThat(column(statement, "SELECT plain() + procedural()")).isEqualTo("3");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          (SELECT id FROM t LIMIT 5) ORDER BY -id => 2 1
          VALUES (1), (2) ORDER BY -column1 => 2 1
          SELECT id, 1 AS k FROM t ORDER BY k, id DESC => 2 1
          SELECT count(*), 1 AS k FROM t GROUP BY k => 2
          SELECT id, true AS k, NULL AS l FROM t ORDER BY k, l, id DESC => 2 1
          WITH RECURSIVE r (s) AS (SELECT 'a'::varchar UNION SELECT left(s || 'b', 3) FROM r) TABLE r => a ab abb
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
