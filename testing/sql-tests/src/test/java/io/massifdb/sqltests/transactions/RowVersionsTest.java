package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `massif_row_versions` and `massif_table_changes`.
class RowVersionsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private Connection one;

  @BeforeEach
  void connect() throws SQLException {
    one = CLUSTER.connect(0);
    run(one, "DROP SCHEMA IF EXISTS h CASCADE; CREATE SCHEMA h; SET search_path = h");
  }

  @AfterEach
  void close() throws SQLException {
    one.close();
  }

  private List<String> versions(String key) throws SQLException {
    return rows(
        one,
        "SELECT operation, old_row->>'v', new_row->>'v' FROM massif_row_versions('t', "
            + key
            + ")");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE t (a int, b text, v text, PRIMARY KEY (b, a))",
        "CREATE TABLE t (a int, b char(3), v text, PRIMARY KEY (b, a)); CREATE INDEX ON t USING"
            + " hash (b, a)",
        "CREATE TABLE t (a int, b text, v text, PRIMARY KEY (b, a) DEFERRABLE)",
        "CREATE TABLE t (a numeric(4, 1), b varchar(9), v text); ALTER TABLE t ADD PRIMARY KEY (b,"
            + " a)",
        "CREATE TABLE t (a int, b text, v text, PRIMARY KEY (b, a)) PARTITION BY LIST (a);"
            + " CREATE TABLE rest PARTITION OF t DEFAULT;"
            + " CREATE TABLE t1 (v text, b text NOT NULL, a int NOT NULL);"
            + " ALTER TABLE t ATTACH PARTITION t1 FOR VALUES IN (1)"
      })
  void eachKindOfKeyFindsItsRow(String table) throws SQLException {
    run(
        one,
        table,
        "INSERT INTO t VALUES (1, 'k', 'first'), (1, 'kk', 'other'), (2, 'k', 'other')",
        "UPDATE t SET v = 'second'",
        "DELETE FROM t",
        "INSERT INTO t VALUES (2, 'k', 'third')",
        "UPDATE t SET a = 1",
        "TRUNCATE t",
        "INSERT INTO t VALUES (1, 'k', 'fourth')");
    assertThat(versions("'k', 1"))
        .containsExactly(
            "INSERT|null|fourth",
            "DELETE|third|null",
            "INSERT|null|third",
            "DELETE|second|null",
            "UPDATE|first|second",
            "INSERT|null|first");
    assertThat(versions("'none', 1")).isEmpty();
    assertThat(
            rows(one, "SELECT operation, deleted FROM massif_table_changes('t') LIMIT 5 OFFSET 1"))
        .startsWith("TRUNCATE|null")
        .contains("WRITE|3");
  }

  @Test
  void theTimesCanBePastedIntoTheClause() throws SQLException {
    run(one, "CREATE TABLE t (id int PRIMARY KEY, v text)");
    for (String sql :
        List.of("INSERT INTO t VALUES (1, 'a')", "UPDATE t SET v = 'b'", "DELETE FROM t")) {
      run(one, sql, "SELECT pg_sleep(0.003)");
    }
    List<String> versions =
        rows(
            one,
            "SELECT just_before, old_row->>'v', committed_at, new_row->>'v'"
                + " FROM massif_row_versions('t', 1)");
    assertThat(versions).hasSize(3);
    for (String version : versions) {
      String[] parts = version.split("\\|", -1);
      for (int i = 0; i < parts.length; i += 2) {
        assertThat(rows(one, "SELECT max(v) FROM t AS OF SYSTEM TIME '" + parts[i] + "'"))
            .containsExactly(parts[i + 1]);
      }
    }
  }

  @Test
  void aRowIsFollowedThroughDdl() throws SQLException {
    run(
        one,
        "CREATE TABLE t (id int NOT NULL, v text)",
        "INSERT INTO t VALUES (1, 'a')",
        "ALTER TABLE t ADD PRIMARY KEY (id)",
        "UPDATE t SET v = 'b'",
        "CREATE INDEX ON t (v)",
        "ALTER TABLE t ALTER id TYPE int8",
        "ALTER TABLE t ADD w int DEFAULT 7",
        "UPDATE t SET v = 'c'");
    assertThat(rows(one, "SELECT operation, new_row FROM massif_row_versions('t', 1)"))
        .containsExactly(
            "UPDATE|{\"v\": \"c\", \"w\": 7, \"id\": 1}",
            "DDL|{\"v\": \"b\", \"w\": 7, \"id\": 1}",
            "UPDATE|{\"v\": \"b\", \"id\": 1}",
            "EARLIER|{\"v\": \"a\", \"id\": 1}");
    assertThat(rows(one, "SELECT operation, inserted, updated FROM massif_table_changes('t')"))
        .startsWith("WRITE|0|1")
        .endsWith("WRITE|1|0", "CREATE|null|null");
  }

  @Test
  void aPartitionBringsAndTakesItsRows() throws SQLException {
    run(
        one,
        "CREATE TABLE t (id int PRIMARY KEY, v text) PARTITION BY LIST (id)",
        "CREATE TABLE p (LIKE t); INSERT INTO p VALUES (1, 'outside')",
        "UPDATE p SET v = 'a'",
        "ALTER TABLE t ATTACH PARTITION p DEFAULT",
        "UPDATE p SET v = 'b'",
        "DROP TABLE p");
    assertThat(versions("1")).containsExactly("DELETE|b|null", "UPDATE|a|b", "INSERT|null|a");
  }

  @Test
  void aDroppedTableIsNamedByItsOid() throws SQLException {
    run(one, "CREATE TABLE t (id int PRIMARY KEY, v text)", "INSERT INTO t VALUES (1, 'a')");
    String oid = rows(one, "SELECT 't'::regclass::oid").getFirst();
    run(one, "DROP TABLE t");
    assertThat(rows(one, "SELECT operation FROM massif_table_changes(" + oid + ")"))
        .containsExactly("DROP", "WRITE", "CREATE");
    assertThat(
            rows(one, "SELECT operation, old_row->>'v' FROM massif_row_versions(" + oid + ", 1)"))
        .containsExactly("DELETE|a", "INSERT|null");
  }

  @Test
  void badArgumentsAreRefused() throws SQLException {
    run(
        one,
        "CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE heap (id int)",
        "CREATE VIEW v AS TABLE t");
    Map.of(
            "'t', 1, 2", "22023",
            "'t', 'x'", "22P02",
            "'heap', 1", "55000",
            "'v', 1", "42809",
            "'pg_class', 1", "42809")
        .forEach((arguments, state) ->
            assertThatThrownBy(() -> run(one, "SELECT massif_row_versions(" + arguments + ")"))
                .as(arguments)
                .hasFieldOrPropertyWithValue("SQLState", state));
    assertThatThrownBy(() -> run(one, "SELECT massif_table_changes(999999)"))
        .hasMessageContaining("A dropped table keeps its history for the time in gc.ttl");
  }
}
