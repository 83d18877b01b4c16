package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The past shows no value to a role that could not read it, unless the role owns the table or has
/// `pg_read_history`. In statements `@` stands for the test's role, and `#` for the clause.
@Tag("slow")
class ErasedValuesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private static final String SECRET = "[secret]";
  private static final String DENIED = "42501";

  /// Each gives the former value.
  private static final List<String> WAYS =
      List.of(
          "SELECT v FROM s.t #",
          "(SELECT v FROM s.t #)",
          "BEGIN #; SELECT v FROM s.t",
          "BEGIN; SET TRANSACTION #; SELECT v FROM s.t",
          "SELECT v FROM own_view #",
          "(SELECT v FROM own_view #)",
          "SELECT own_definer() FROM (VALUES (1)) one, own_table #",
          "BEGIN; DECLARE c CURSOR FOR (SELECT v FROM s.t #); FETCH c",
          "BEGIN #; SELECT word FROM ts_stat('SELECT to_tsvector(v) FROM s.t')");

  private final String name = "e" + NUMBERS.incrementAndGet();
  private Connection admin;
  private Connection user;
  private String clause = "";

  @BeforeEach
  void connect() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE " + name, "CREATE ROLE " + name + " LOGIN");
    }
    admin = CLUSTER.connect(0, "massif", name);
    user = CLUSTER.connect(0, name, name);
    administer(
        """
        CREATE ROLE @_staff; CREATE SCHEMA s; GRANT USAGE ON SCHEMA s TO PUBLIC;
        GRANT CREATE ON SCHEMA public TO @;
        CREATE TABLE s.t (id int PRIMARY KEY, v text) PARTITION BY HASH (id);
        CREATE TABLE s.part PARTITION OF s.t FOR VALUES WITH (MODULUS 1, REMAINDER 0);
        INSERT INTO s.t VALUES (1, 'secret');
        CREATE VIEW lent AS TABLE s.t;
        CREATE FUNCTION lending() RETURNS text SECURITY DEFINER LANGUAGE sql AS 'SELECT v FROM s.t';
        REVOKE ALL ON FUNCTION lending FROM PUBLIC;
        SET ROLE @;
        CREATE TABLE own_table AS SELECT 1; CREATE VIEW own_view AS TABLE s.t;
        CREATE FUNCTION own_definer() RETURNS text SECURITY DEFINER LANGUAGE sql
          AS 'SELECT v FROM s.t';
        RESET ROLE\
        """);
  }

  @AfterEach
  void close() throws SQLException {
    user.close();
    admin.close();
  }

  private void administer(String sql) throws SQLException {
    run(admin, sql.replace("@", name));
  }

  /// The pauses keep the moment apart from the commits before and after it.
  private void erase() throws SQLException {
    run(admin, "SELECT pg_sleep(0.01)");
    clause = "AS OF SYSTEM TIME '" + rows(admin, "SELECT massif_cluster_time()").getFirst() + "'";
    run(admin, "SELECT pg_sleep(0.01)", "UPDATE s.t SET v = NULL");
  }

  /// The rows of the last statement, or the SQLSTATE.
  private String outcome(String script) throws SQLException {
    try {
      List<String> statements = List.of(script.replace("#", clause).split("; "));
      for (String sql : statements.subList(0, statements.size() - 1)) {
        run(user, sql);
      }
      return rows(user, statements.getLast()).toString();
    } catch (SQLException e) {
      return e.getSQLState();
    } finally {
      run(user, "ROLLBACK");
    }
  }

  private void everyWayGives(String expected) throws SQLException {
    for (String way : WAYS) {
      assertThat(outcome(way)).as(way).isEqualTo(expected);
    }
  }

  @Test
  void aNewPrivilegeOpensNoWayButTheRoleOrOwnershipDoes() throws SQLException {
    erase();
    administer("GRANT ALL ON s.t, s.part TO @");
    String versions = "SELECT old_row->>'v' FROM massif_row_versions('s.t', 1) LIMIT 1";
    everyWayGives(DENIED);
    for (String sql :
        List.of(
            versions,
            "SELECT massif_table_changes('s.t')",
            "TABLE s.part #",
            "CREATE TABLE kept AS TABLE s.t #",
            "UPDATE s.t SET v = o.v FROM s.t # AS o",
            "RESTORE TABLE s.t # WITH new_table_name = 'kept'")) {
      assertThat(outcome(sql)).as(sql).isEqualTo(DENIED);
    }

    administer("GRANT pg_read_history TO @");
    everyWayGives(SECRET);
    assertThat(outcome(versions)).isEqualTo(SECRET);
    administer("REVOKE ALL ON s.t FROM @");
    everyWayGives(DENIED);

    administer("REVOKE pg_read_history FROM @; ALTER TABLE s.t OWNER TO @");
    everyWayGives(SECRET);
    assertThat(outcome(versions)).isEqualTo(SECRET);
  }

  /// The second script runs after the value was erased, and makes the query work in the present.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GRANT SELECT (id) ON s.t TO @ | GRANT SELECT (v) ON s.t TO @ | SELECT v FROM s.t #
          GRANT SELECT ON s.t TO @_staff | GRANT @_staff TO @ | SELECT v FROM s.t #
          SELECT | GRANT pg_read_all_data TO @ | SELECT v FROM s.t #
          SELECT | GRANT SELECT ON lent TO @ | SELECT v FROM lent #
          SELECT | GRANT EXECUTE ON FUNCTION lending TO @ | SELECT lending() FROM own_table #
          GRANT SELECT ON own_view TO PUBLIC | ALTER VIEW own_view OWNER TO massif | SELECT v FROM own_view #
          SELECT | ALTER FUNCTION own_definer OWNER TO massif | SELECT own_definer() FROM own_table #
          GRANT SELECT ON s.t TO @; REVOKE USAGE ON SCHEMA s FROM PUBLIC | GRANT USAGE ON SCHEMA s TO @ | SELECT v FROM s.t #
          GRANT SELECT ON s.t TO @; ALTER TABLE s.t ENABLE ROW LEVEL SECURITY | CREATE POLICY p ON s.t USING (true) | SELECT v FROM s.t #
          GRANT SELECT ON s.t TO @; ALTER TABLE s.t ENABLE ROW LEVEL SECURITY | ALTER ROLE @ BYPASSRLS | SELECT v FROM s.t #
          GRANT SELECT ON s.t TO @; ALTER TABLE s.t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON s.t TO @_staff USING (true) | GRANT @_staff TO @ | SELECT v FROM s.t #
          GRANT SELECT ON s.t TO PUBLIC | CREATE ROLE @_new; GRANT @_new TO @ | SET ROLE @_new; SELECT v FROM s.t #
          """)
  void noRightThatWasGainedSinceReachesBack(String before, String after, String query)
      throws SQLException {
    administer(before);
    erase();
    administer(after);
    String script = query.replace("@", name);
    assertThat(outcome(script.replace("#", ""))).isEqualTo("[null]");
    assertThat(outcome(script)).isEqualTo(DENIED);
  }

  @Test
  void aReaderKeepsFollowerReadsAndSharedSnapshotsButNothingOlder() throws SQLException {
    administer("GRANT SELECT ON s.t, lent TO @; GRANT EXECUTE ON FUNCTION lending TO @");
    try (Connection present = CLUSTER.connect(0, name, name);
        Connection past = CLUSTER.connect(0, name, name)) {
      run(present, "BEGIN ISOLATION LEVEL REPEATABLE READ");
      String shared = export(present);
      erase();
      assertThat(outcome("SELECT v FROM s.t #")).isEqualTo(SECRET);
      administer("CREATE TABLE unrelated (); SELECT pg_sleep(5.1)");

      everyWayGives(DENIED);
      assertThat(outcome("SELECT v FROM lent #")).isEqualTo(DENIED);
      assertThat(outcome("SELECT lending() FROM own_table #")).isEqualTo(DENIED);
      for (String time :
          List.of("follower_read_timestamp()", "with_max_staleness('5s')", "'-1s'")) {
        for (String query : List.of("SELECT v FROM s.t %s", "(SELECT v FROM lent %s)")) {
          assertThat(outcome(query.formatted("AS OF SYSTEM TIME " + time))).isEqualTo("[null]");
        }
      }

      String importing =
          "BEGIN ISOLATION LEVEL REPEATABLE READ; SET TRANSACTION SNAPSHOT '%s'; SELECT v FROM s.t";
      assertThat(outcome(importing.formatted(shared))).isEqualTo(SECRET);
      run(past, "BEGIN " + clause);
      String old = export(past);
      assertThat(outcome(importing.formatted(old))).isEqualTo(DENIED);

      run(past, "ROLLBACK", "BEGIN ISOLATION LEVEL REPEATABLE READ");
      String fresh = export(past);
      String edited =
          fresh.substring(0, fresh.lastIndexOf('-')) + old.substring(old.lastIndexOf('-'));
      assertThat(outcome(importing.formatted(edited))).isEqualTo(DENIED);
    }
  }

  @Test
  void aNewRoleSeesNoReplacedBodyOfARoutine() throws SQLException {
    String define = "CREATE OR REPLACE FUNCTION token() RETURNS text LANGUAGE sql AS 'SELECT %s'";
    administer(define.formatted("12345"));
    erase();
    administer(define.formatted("0") + "; CREATE ROLE @_new ROLE @");
    run(user, "SET ROLE " + name + "_new");
    String query = "SELECT %s FROM pg_proc # WHERE proname = 'token'";
    assertThat(outcome(query.formatted("prosrc"))).isEqualTo("[***]");
    assertThat(outcome(query.formatted("pg_get_functiondef(oid)"))).isEqualTo(DENIED);
    administer("GRANT pg_read_history TO @_new");
    assertThat(outcome(query.formatted("prosrc"))).isEqualTo("[SELECT 12345]");
  }

  /// Each text holds a mark, and is then replaced or dropped.
  private static final String MARKED =
      """
      CREATE TABLE m (a text DEFAULT 'Mark' CHECK (a <> 'Mark'),
        b text GENERATED ALWAYS AS (a || 'Mark') STORED, at timestamptz);
      CREATE INDEX m_index ON m ((a || 'Mark')) WHERE a <> 'Mark';
      CREATE POLICY p ON m USING (a = 'Mark') WITH CHECK (a = 'Mark');
      CREATE FUNCTION fire() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      CREATE TRIGGER t BEFORE INSERT ON m FOR EACH ROW WHEN (NEW.a = 'Mark')
        EXECUTE FUNCTION fire('Mark');
      CREATE PUBLICATION p FOR TABLE m WHERE (a = 'Mark');
      CREATE TABLE listed (a text) PARTITION BY LIST ((a || 'Mark'));
      CREATE TABLE listed_one PARTITION OF listed FOR VALUES IN ('Mark');
      CREATE TABLE listed_rest PARTITION OF listed DEFAULT;
      CREATE VIEW v AS SELECT 'Mark'::text AS a; CREATE MATERIALIZED VIEW mv AS SELECT 'Mark' AS a;
      CREATE DOMAIN d AS text DEFAULT 'Mark' CHECK (VALUE <> 'Mark');
      CREATE FUNCTION f(a text DEFAULT 'Mark') RETURNS text SET app.key = 'Mark' LANGUAGE sql
        AS $$ SELECT 'Mark' $$;
      CREATE FUNCTION g() RETURNS text RETURN 'Mark';
      CREATE AGGREGATE joined(text) (SFUNC = textcat, STYPE = text, INITCOND = 'Mark');
      COMMENT ON TABLE m IS 'Mark'; COMMENT ON COLUMN m.a IS 'Mark'; COMMENT ON SCHEMA s IS 'Mark';
      COMMENT ON FUNCTION g IS 'Mark'; COMMENT ON PUBLICATION p IS 'Mark';
      COMMENT ON DATABASE @ IS 'Mark'; COMMENT ON ROLE @_staff IS 'Mark';
      ALTER ROLE @_staff SET app.key = 'Mark'; ALTER DATABASE @ SET app.key = 'Mark';
      GRANT ALL ON m, v, mv, listed TO PUBLIC;
      CREATE VIEW kept AS SELECT 'Kept' AS a; COMMENT ON VIEW kept IS 'Kept';
      SET ROLE @; CREATE VIEW own AS SELECT 'Own' AS a; RESET ROLE\
      """;

  private static final String UNMARKED =
      """
      DROP PUBLICATION p; DROP TABLE listed; DROP MATERIALIZED VIEW mv; DROP DOMAIN d;
      DROP FUNCTION f, g; DROP AGGREGATE joined(text); DROP TRIGGER t ON m; DROP POLICY p ON m;
      DROP INDEX m_index; ALTER TABLE m DROP b, DROP CONSTRAINT m_a_check, ALTER a DROP DEFAULT;
      CREATE OR REPLACE VIEW v AS SELECT ''::text AS a;
      COMMENT ON TABLE m IS NULL; COMMENT ON COLUMN m.a IS NULL; COMMENT ON SCHEMA s IS NULL;
      COMMENT ON DATABASE @ IS NULL; COMMENT ON ROLE @_staff IS NULL;
      ALTER ROLE @_staff RESET ALL; ALTER DATABASE @ RESET ALL;
      GRANT SELECT ON kept TO PUBLIC; DROP VIEW own; SELECT pg_sleep(5.1)\
      """;

  private static final List<String> DESCRIBING =
      List.of(
          "pg_get_viewdef(oid) FROM pg_class",
          "pg_get_ruledef(oid) FROM pg_rewrite",
          "pg_get_indexdef(indexrelid), pg_get_expr(indpred, indrelid) FROM pg_index",
          "pg_get_indexdef(indexrelid, 1, true) FROM pg_index",
          "pg_get_expr(adbin, adrelid) FROM pg_attrdef",
          "pg_get_expr(relpartbound, oid) FROM pg_class",
          "pg_get_partkeydef(oid) FROM pg_class",
          "pg_get_partition_constraintdef(oid) FROM pg_class",
          "pg_get_constraintdef(oid) FROM pg_constraint",
          "pg_get_triggerdef(oid) FROM pg_trigger",
          "encode(tgargs, 'escape') FROM pg_trigger",
          "pg_get_expr(prqual, prrelid) FROM pg_publication_rel",
          "pg_get_functiondef(oid) FROM pg_proc WHERE proname = 'f'",
          "pg_get_function_sqlbody(oid) FROM pg_proc WHERE proname = 'g'",
          "pg_get_function_arguments(oid) FROM pg_proc WHERE proname = 'f'",
          "pg_get_function_arg_default(oid, 1) FROM pg_proc WHERE proname = 'f'",
          "obj_description(oid), col_description(oid, 1) FROM pg_class",
          "shobj_description(oid, 'pg_authid') FROM pg_roles");

  @Test
  void theSystemTablesShowAFormerTextOnlyToItsOwner() throws SQLException {
    administer(MARKED);
    erase();
    administer(UNMARKED);
    List<String> queries = new ArrayList<>(DESCRIBING);
    queries.addAll(
        rows(
            admin,
            "SELECT '* FROM ' || oid::regclass FROM pg_class"
                + " WHERE oid < 16384 AND relkind IN ('r', 'v')"));
    assertThat(showing("Mark", queries)).isEmpty();
    assertThat(showing("Kept", queries)).contains("* FROM pg_views", "* FROM pg_description");
    assertThat(showing("Own", queries)).contains("* FROM pg_views");
    assertThat(outcome("(SELECT definition FROM pg_views # WHERE viewname = 'v')"))
        .isEqualTo("[***]");

    administer("GRANT pg_read_history TO @");
    assertThat(showing("Mark", DESCRIBING)).isEqualTo(DESCRIBING);
  }

  private List<String> showing(String text, List<String> queries) throws SQLException {
    List<String> found = new ArrayList<>();
    for (String query : queries) {
      String rows = outcome("BEGIN #; SELECT r::text FROM (SELECT " + query + ") r");
      assertThat(rows).as(query).matches("(?s)\\[.*|" + DENIED);
      if (Pattern.compile("\\b" + text + "\\b").matcher(rows).find()) {
        found.add(query);
      }
    }
    return found;
  }

  @Test
  void thePastRestoresNoPrivilegeOnABuiltInFunction() throws SQLException {
    erase();
    administer("REVOKE EXECUTE ON FUNCTION md5(text) FROM PUBLIC");
    assertThat(outcome("SELECT md5('a') FROM own_table #")).isEqualTo(DENIED);
  }

  /// As in PostgreSQL, the sample keeps an erased value until the next ANALYZE.
  @Test
  void theStatisticsOfThePastAreThoseOfToday() throws SQLException {
    administer(
        "CREATE TABLE sampled AS SELECT 'secret' a, 'secret' b, 'secret' c FROM generate_series(1,"
            + " 9); ALTER TABLE sampled ALTER c SET STATISTICS 0; GRANT SELECT ON sampled TO @;"
            + " GRANT pg_read_history TO @");
    administer("ANALYZE sampled");
    erase();
    String query = "SELECT most_common_vals FROM pg_stats %s WHERE tablename = 'sampled'";
    administer("ALTER TABLE sampled ALTER b TYPE text USING ''; UPDATE sampled SET a = ''");
    assertThat(outcome(query.formatted(""))).isEqualTo("[{secret}]");
    administer("ANALYZE sampled");
    assertThat(outcome(query.formatted("")) + outcome(query.formatted("#")))
        .doesNotContain("secret")
        .doesNotContain(DENIED);
  }

  private static String export(Connection connection) throws SQLException {
    return rows(connection, "SELECT pg_export_snapshot()").getFirst();
  }
}
