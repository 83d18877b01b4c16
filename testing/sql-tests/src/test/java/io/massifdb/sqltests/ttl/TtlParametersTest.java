package io.massifdb.sqltests.ttl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.sqltests.ttl.Ttls.error;
import static io.massifdb.sqltests.ttl.Ttls.notices;
import static io.massifdb.sqltests.ttl.Ttls.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The storage parameters of a TTL, and what other DDL does to them. No job runs here.
@Timeout(90)
class TtlParametersTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static Connection sql;

  @BeforeAll
  static void connect() throws SQLException {
    sql = CLUSTER.connect(0);
  }

  @AfterAll
  static void disconnect() throws SQLException {
    sql.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ttl = 'on'                                              | 22023 | requires "ttl_expiration_expression"
          ttl_pause = true                                        | 22023 | has no TTL
          ttl_expire_after = '1 day'                              | 0A000 | Add a column
          ttl_label_metrics = true                                | 0A000 | not supported
          ttl_expiration_expression = 'e', ttl_cron = '@daily'    | 22023 | unrecognized parameter
          ttl_expiration_expression = 'e', ttl = off              | 22023 | RESET (ttl)
          ttl_expiration_expression = 'e', ttl_job_cron = 'often' | 22023 | invalid cron expression
          ttl_expiration_expression = 'e', ttl_pause = perhaps    | 22023 | boolean
          ttl_expiration_expression = 'e', ttl_delete_batch_size = 0 | 22023 | between "1" and "10000"
          ttl_expiration_expression = 'e', ttl_select_rate_limit = -1 | 22023 | integer
          ttl_expiration_expression = 'nope'                      | 42703 | nope
          ttl_expiration_expression = 'e; DROP TABLE t'           | 42601 | syntax error
          ttl_expiration_expression = 'id'                        | 42804 | not integer
          ttl_expiration_expression = 'NULL'                      | 42804 | must be of type
          ttl_expiration_expression = 'e::timestamp'              | 42804 | AT TIME ZONE
          ttl_expiration_expression = 'clock_timestamp()'         | 42P17 | IMMUTABLE or STABLE
          ttl_expiration_expression = '(SELECT now())'            | 0A000 | subquery
          ttl_expiration_expression = 'max(e)'                    | 42803 | TTL expressions
          ttl_expiration_expression = 'to_timestamp(length(t::text))' | 0A000 | whole row
          ttl_expiration_expression = 'to_timestamp(length(xmin::text))' | 0A000 | xmin
          ttl_expiration_expression = '$1'                        | 42P02 | parameter
          """)
  void aWrongParameterIsAnError(String parameters, String state, String words) {
    assertThat(error(sql, "CREATE TABLE t (id int, e timestamptz) WITH (" + parameters + ")"))
        .startsWith(state)
        .contains(words);
  }

  @Test
  void onlyPermanentTablesHaveATtl() throws SQLException {
    String with = " WITH (ttl_expiration_expression = 'e')";
    run(sql, "CREATE TABLE kinds" + with + " AS SELECT now() AS e");
    assertThat(error(sql, "CREATE TEMP TABLE k (e timestamptz)" + with)).startsWith("42809");
    assertThat(error(sql, "CREATE MATERIALIZED VIEW k" + with + " AS TABLE kinds"))
        .startsWith("42809");
    assertThat(error(sql, "CREATE VIEW k" + with + " AS TABLE kinds")).startsWith("42809");
    assertThat(error(sql, "CREATE INDEX ON kinds (e)" + with)).startsWith("22023");

    run(sql, "CREATE TABLE alike (LIKE kinds INCLUDING ALL)", "CREATE TABLE copied AS TABLE kinds");
    assertThat(options("kinds")).contains("ttl_expiration_expression=e");
    assertThat(options("alike")).isEmpty();
    assertThat(options("copied")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE INDEX ON indexed (id) WITH",
        "ALTER TABLE indexed ADD UNIQUE (id) WITH",
        "ALTER TABLE indexed ADD EXCLUDE (id WITH =) WITH",
        "ALTER INDEX indexed_pkey SET"
      })
  void anIndexRefusesATtlWithoutAWarning(String start) throws SQLException {
    run(sql, "CREATE TABLE IF NOT EXISTS indexed (id int PRIMARY KEY, e timestamptz)");
    try (Statement statement = sql.createStatement()) {
      assertThatThrownBy(() -> statement.execute(start + " (ttl_expiration_expression = 'e')"))
          .hasMessageContaining("cannot have parameter");
      assertThat((Throwable) statement.getWarnings()).isNull();
    }
  }

  @Test
  void setAndResetChangeWhatTheCatalogShows() throws SQLException {
    run(
        sql,
        "CREATE TABLE shown (e timestamptz) WITH (fillfactor = 50)",
        "ALTER TABLE shown SET (ttl_expiration_expression = e, ttl_pause, ttl_delete_rate_limit ="
            + " 7)",
        "ALTER TABLE shown RESET (ttl_pause), SET (ttl_job_cron = '0 3 * * *')");
    assertThat(options("shown"))
        .containsExactly(
            "fillfactor=50",
            "ttl=on",
            "ttl_expiration_expression=e",
            "ttl_delete_rate_limit=7",
            "ttl_job_cron=0 3 * * *",
            "ttl_pause_on_restore=true");

    run(sql, "BEGIN", "ALTER TABLE shown RESET (ttl)", "ROLLBACK");
    assertThat(options("shown")).hasSize(6);
    run(sql, "ALTER TABLE shown RESET (ttl)", "ALTER TABLE shown RESET (ttl)");
    assertThat(options("shown")).containsExactly("fillfactor=50");
  }

  @Test
  void theExpressionFollowsWhatItNames() throws SQLException {
    run(
        sql,
        "CREATE FUNCTION grace(int) RETURNS interval IMMUTABLE RETURN $1 * interval '1 day'",
        "CREATE TABLE followed (id int PRIMARY KEY, at timestamptz, days int)"
            + " WITH (ttl_expiration_expression = 'at + grace(days)')",
        "ALTER TABLE followed RENAME at TO born",
        "ALTER FUNCTION grace RENAME TO respite",
        "ALTER TABLE followed ALTER days TYPE smallint");
    assertThat(options("followed"))
        .contains("ttl_expiration_expression=(born + respite((days)::integer))");
    run(sql, "SET search_path = ''");
    assertThat(options("public.followed")).anyMatch(it -> it.contains("public.respite("));
    run(sql, "RESET search_path");
    assertThat(
            rows(
                sql,
                "SELECT refclassid::regclass FROM pg_depend WHERE objid = 'followed'::regclass AND"
                    + " deptype = 'n' ORDER BY 1"))
        .containsExactly("pg_proc", "pg_namespace");

    assertThat(error(sql, "ALTER TABLE followed ALTER born TYPE timestamp")).startsWith("42804");
    assertThat(error(sql, "ALTER TABLE followed DROP days"))
        .startsWith("2BP01")
        .contains("the TTL of table followed");
    assertThat(error(sql, "DROP FUNCTION respite"))
        .startsWith("2BP01")
        .contains("the TTL of table followed");
    run(sql, "BEGIN", "ALTER TABLE followed DROP days CASCADE");
    assertThat(options("followed")).isEmpty();
    run(sql, "ROLLBACK");
    assertThat(notices(sql, "DROP FUNCTION respite CASCADE"))
        .containsExactly("drop cascades to the TTL of table followed");
    assertThat(options("followed")).isEmpty();
  }

  @Test
  void aCascadeFromAColumnTellsThatItRemovesTheTtl() throws SQLException {
    run(sql, "CREATE TABLE told (id int, e timestamptz) WITH (ttl_expiration_expression = 'e')");
    assertThat(notices(sql, "ALTER TABLE told DROP e CASCADE"))
        .containsExactly("drop cascades to the TTL of table told");
  }

  @Test
  void aRowHasOnlyOneTtl() throws SQLException {
    String ttl = "(ttl_expiration_expression = 'e')";
    run(
        sql,
        "CREATE TABLE tree (k int, e timestamptz) PARTITION BY LIST (k)",
        "CREATE TABLE leaf1 PARTITION OF tree FOR VALUES IN (1) WITH " + ttl,
        "CREATE TABLE leaf2 (LIKE tree) WITH " + ttl);
    assertThat(error(sql, "ALTER TABLE tree SET " + ttl)).startsWith("42P16");
    run(sql, "ALTER TABLE leaf1 RESET (ttl)", "ALTER TABLE tree SET " + ttl);

    String attach = "ALTER TABLE tree ATTACH PARTITION leaf2 FOR VALUES IN (2)";
    assertThat(error(sql, attach)).startsWith("42P16");
    assertThat(error(sql, "ALTER TABLE leaf1 SET (ttl_pause)")).startsWith("42P16");
    assertThat(error(sql, "ALTER TABLE leaf1 RESET (ttl)")).startsWith("42P16");
    assertThat(error(sql, "CREATE TABLE leaf3 PARTITION OF tree DEFAULT WITH " + ttl))
        .startsWith("42P16");
    run(sql, "ALTER TABLE leaf2 RESET (ttl)");
    assertThat(notices(sql, attach))
        .containsExactly("the rows of \"leaf2\" now expire by the TTL of \"tree\"");
  }

  @Test
  void onlyTheOwnerSetsAndSeesIt() throws SQLException {
    run(
        sql,
        "CREATE ROLE visitor",
        "CREATE TABLE guarded (e timestamptz) WITH (ttl_expiration_expression = 'e')",
        "GRANT ALL ON guarded TO visitor",
        "SET ROLE visitor");
    try {
      assertThat(error(sql, "ALTER TABLE guarded RESET (ttl)")).startsWith("42501");
      assertThat(rows(sql, "TABLE massif_internal.massif_row_ttl")).isEmpty();
    } finally {
      run(sql, "RESET ROLE");
    }
    assertThat(status(sql, "guarded", "state, cron")).isEqualTo("scheduled|@daily");
  }

  private static List<String> options(String table) throws SQLException {
    return rows(
        sql, "SELECT unnest(reloptions) FROM pg_class WHERE oid = '" + table + "'::regclass");
  }
}
