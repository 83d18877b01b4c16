package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SimulatedDestinations;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rights where PostgreSQL gives no answer: reads of the past, missing roles, restores, secrets.
@Tag("slow")
class WhoseRightsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  /// The name of this test's role and of its database.
  private final String name = "r" + NUMBERS.incrementAndGet();

  private Connection admin;
  private Connection user;

  @BeforeEach
  void connect() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(
          first,
          "CREATE DATABASE " + name,
          "CREATE ROLE " + name + " LOGIN IN ROLE pg_read_history");
    }
    admin = CLUSTER.connect(0, "massif", name);
    user = CLUSTER.connect(0, name, name);
    administer(
        "GRANT CREATE ON SCHEMA public TO PUBLIC",
        "CREATE TABLE t (id int PRIMARY KEY, v text)",
        "INSERT INTO t VALUES (1, 'a'), (2, 'b')");
  }

  @AfterEach
  void close() throws SQLException {
    user.close();
    admin.close();
  }

  /// Runs statements in which `@` stands for the test's role.
  private void administer(String... statements) throws SQLException {
    for (String sql : statements) {
      run(admin, sql.replace("@", name));
    }
  }

  /// The clause that reads the present state later.
  private String moment() throws Exception {
    String now = rows(admin, "SELECT massif_cluster_time()").getFirst();
    return " AS OF SYSTEM TIME '" + now + "'";
  }

  private static void denied(Connection connection, String sql) {
    assertThatThrownBy(() -> run(connection, sql), "%s", sql)
        .hasFieldOrPropertyWithValue("SQLState", "42501");
  }

  @Test
  void aDemotedSuperuserIsNoneInThePast() throws Exception {
    administer("ALTER ROLE @ SUPERUSER", "ANALYZE t");
    String then = moment();
    assertThat(rows(user, "SELECT 1 FROM pg_authid" + then)).isNotEmpty();
    administer("ALTER ROLE @ NOSUPERUSER");
    denied(user, "SELECT 1 FROM pg_authid" + then);
    denied(user, "SELECT 1 FROM pg_shadow" + then);
    assertThat(rows(user, "SELECT 1 FROM pg_stats" + then)).isEmpty();
    assertThat(
            rows(user, "SELECT query FROM pg_stat_activity" + then + " WHERE usename = 'massif'"))
        .containsOnly("<insufficient privilege>");
    for (String sql :
        List.of("SHOW SCHEDULES", "CHECKPOINT", "CHECK TABLE t", "LOCK t", "TABLE t")) {
      run(user, "BEGIN" + then);
      denied(user, sql);
      run(user, "ROLLBACK");
    }
  }

  @Test
  void aDroppedTableIsOpenOnlyToItsLastOwner() throws Exception {
    administer("GRANT SELECT ON t TO @");
    run(user, "CREATE TABLE own AS SELECT 1", "CREATE TABLE taken AS SELECT 2");
    String then = moment();
    administer(
        "REVOKE SELECT ON t FROM @; DROP TABLE t",
        "ALTER TABLE taken OWNER TO massif",
        "DROP TABLE own, taken");
    denied(user, "SELECT * FROM t" + then);
    denied(user, "SELECT * FROM taken" + then);
    assertThat(rows(user, "SELECT * FROM own" + then)).containsExactly("1");
    administer("DROP ROLE @");
    denied(user, "SELECT * FROM own" + then);
    administer("CREATE ROLE @", "SET ROLE @");
    denied(admin, "SELECT * FROM own" + then);
    administer("RESET ROLE");
    assertThat(rows(admin, "SELECT * FROM own" + then)).containsExactly("1");
  }

  @Test
  void formerDefinitionsLendNoRights() throws Exception {
    String count =
        "CREATE OR REPLACE FUNCTION %s() RETURNS bigint SECURITY DEFINER LANGUAGE sql AS 'SELECT"
            + " count(*) FROM %s'";
    administer(
        "CREATE VIEW narrowed AS TABLE t",
        "CREATE VIEW above AS TABLE narrowed",
        "CREATE VIEW kept AS TABLE t",
        "CREATE VIEW orphan AS TABLE t",
        "CREATE FUNCTION shown(int) RETURNS boolean RETURN true",
        "CREATE VIEW filtered AS SELECT * FROM t WHERE shown(id)",
        count.formatted("replaced", "t"),
        count.formatted("through", "narrowed"),
        count.formatted("handed", "t"),
        "CREATE ROLE leaver",
        "ALTER VIEW orphan OWNER TO leaver",
        "GRANT SELECT ON narrowed, above, kept, orphan, filtered TO @");
    String then = moment();
    assertThat(rows(user, "SELECT * FROM narrowed" + then)).hasSize(2);
    administer(
        "CREATE OR REPLACE VIEW narrowed AS SELECT * FROM t WHERE id = 1",
        "CREATE OR REPLACE FUNCTION shown(int) RETURNS boolean RETURN false",
        count.formatted("replaced", "t WHERE false"),
        "ALTER FUNCTION handed OWNER TO @",
        "DROP OWNED BY leaver",
        "DROP ROLE leaver");
    for (String from :
        List.of("narrowed", "above", "orphan", "filtered", "replaced()", "through()", "handed()")) {
      denied(user, "SELECT * FROM " + from + then);
    }
    assertThat(rows(user, "SELECT * FROM kept" + then)).hasSize(2);
    assertThat(rows(admin, "SELECT * FROM narrowed" + then)).hasSize(2);
  }

  @Test
  void membershipsColumnsAndSchemasAreTodays() throws Exception {
    administer(
        "CREATE ROLE staff ROLE @",
        "GRANT SELECT ON t TO @",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY p ON t USING (pg_has_role(current_user, 'staff', 'member'))",
        "CREATE TABLE cut AS TABLE t",
        "CREATE TABLE moved AS TABLE t",
        "GRANT SELECT ON moved TO @");
    String then = moment();
    assertThat(rows(user, "SELECT * FROM t" + then)).hasSize(2);
    administer(
        "REVOKE staff FROM @",
        "ALTER TABLE cut DROP v",
        "GRANT SELECT ON cut TO @",
        "CREATE SCHEMA vault",
        "ALTER TABLE moved SET SCHEMA vault");
    assertThat(rows(user, "SELECT * FROM t" + then)).isEmpty();
    assertThat(rows(user, "SELECT id FROM cut" + then)).hasSize(2);
    denied(user, "SELECT v FROM cut" + then);
    denied(user, "SELECT cut FROM cut" + then);
    denied(user, "SELECT * FROM moved" + then);
  }

  /// Makes objects whose owner has no role, as an older catalog may hold them. Only the server's
  /// own sessions can work under such a name.
  private void withoutRole(String owner, String... statements) {
    SqlServices services = CLUSTER.running().nodes().getFirst().node().services();
    Session session =
        new Session(
            services,
            new MessageWriter((_, _) -> {}),
            services.backends().local().newProcessId(),
            1,
            Map.of("user", owner, "database", name),
            new Authentication.Internal());
    try {
      for (String statement : statements) {
        try (var _ = session.serve(false)) {
          session.simpleQuery(statement);
        }
      }
    } finally {
      session.close();
    }
  }

  @Test
  void anOwnerWithoutARoleLendsOnlyItsOwnTables() throws SQLException {
    withoutRole(
        "guest",
        "CREATE TABLE own AS TABLE t",
        "CREATE VIEW of_own AS TABLE own",
        "CREATE VIEW of_other AS TABLE t",
        "GRANT SELECT ON of_own, of_other TO PUBLIC");
    assertThat(rows(admin, "TABLE of_other")).hasSize(2);
    assertThat(rows(user, "TABLE of_own")).hasSize(2);
    denied(user, "TABLE of_other");
  }

  @Test
  void anAssumedRoleIsNotItsLaterNamesake() throws SQLException {
    administer("CREATE ROLE replaced ROLE @");
    run(user, "SET ROLE replaced");
    administer("DROP ROLE replaced");
    denied(user, "TABLE t");
    administer("CREATE ROLE replaced SUPERUSER");
    denied(user, "TABLE t");
    denied(user, "DROP TABLE t");
    denied(user, "CHECKPOINT");
    run(user, "RESET ROLE");
    assertThat(rows(user, "SELECT current_user")).containsExactly(name);
  }

  /// PostgreSQL 15 runs most of these as the caller.
  @Test
  void validationRunsAsTheOwner() throws SQLException {
    run(
        user,
        "CREATE FUNCTION mine(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN ASSERT"
            + " current_user <> 'massif'; RETURN n; END $$",
        "CREATE DOMAIN checked AS int DEFAULT mine(1) CHECK (mine(VALUE) > 0)",
        "CREATE TABLE own (a int, g int GENERATED ALWAYS AS (mine(a)) STORED)",
        "INSERT INTO own VALUES (1)",
        "ALTER TABLE own ADD CONSTRAINT c CHECK (mine(a) > 0) NOT VALID",
        "CREATE TABLE tree (id int, v text) PARTITION BY LIST (mine(id))",
        "CREATE INDEX ON tree (mine(id))",
        "CREATE TABLE by_domain (k checked) PARTITION BY LIST (k)");
    administer(
        "ALTER TABLE own VALIDATE CONSTRAINT c",
        "ALTER TABLE own ADD n serial",
        "ALTER TABLE own ADD d checked",
        "ALTER TABLE own ADD e checked DEFAULT 2",
        "ALTER TABLE own ADD PRIMARY KEY (a)",
        "ALTER DOMAIN checked ADD CHECK (mine(VALUE) < 9)",
        "ALTER TABLE tree ATTACH PARTITION t FOR VALUES IN (1, 2)",
        "CREATE TABLE part PARTITION OF by_domain FOR VALUES IN (1)",
        "CREATE INDEX ON own ((a::checked))",
        "REINDEX TABLE t",
        "ANALYZE");
    assertThat(rows(admin, "CHECK TABLE own, tree")).isEmpty();
    assertThat(rows(admin, "TABLE own")).containsExactly("1|1|1|1|2");
  }

  @Test
  void monitorsSeeNoSecrets() throws SQLException {
    administer("GRANT pg_monitor TO @");
    assertThatThrownBy(() ->
            administer(
                "DO $$ BEGIN BACKUP INTO '/b' WITH encryption_passphrase = 'hunter2'; END $$"))
        .hasMessageNotContaining("hunter2");
    assertThat(rows(user, "SELECT query FROM pg_stat_activity")).contains("DO '***'");
    assertThatThrownBy(() ->
            administer(
                "DO $$ BEGIN EXECUTE format('ALTER ROLE absent PASSWORD %L', 'hunter2'); END $$"))
        .hasMessageNotContaining("hunter2");
    administer(
        "SELECT * FROM t WHERE v = 's3://b?AWS_SECRET_ACCESS_KEY=hunter2'",
        "ALTER ROLE @ PASSWORD 'hunter2'");
    for (String view :
        List.of("pg_stat_activity", "pg_stat_statements", "massif_internal.massif_statements")) {
      assertThat(rows(user, "TABLE " + view)).isNotEmpty().noneMatch(it -> it.contains("hunter2"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id IN (TABLE members)",
        "id IN (TABLE listed)",
        "is_member(id)",
        "id IN (SELECT * FROM teams())"
      })
  void aPolicyDoesNotDecideByFormerMembers(String condition) throws Exception {
    administer(
        "CREATE TABLE members AS SELECT 1 AS team",
        "CREATE VIEW listed AS TABLE members",
        "GRANT SELECT ON t, members, listed TO @",
        "CREATE FUNCTION is_member(int) RETURNS boolean SECURITY DEFINER LANGUAGE plpgsql AS 'BEGIN"
            + " RETURN $1 IN (TABLE members); END'",
        "CREATE FUNCTION teams() RETURNS SETOF int STABLE LANGUAGE sql AS 'SELECT team FROM"
            + " members'",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY p ON t USING (" + condition + ")");
    String then = moment();
    administer("UPDATE t SET v = 'new'");
    assertThat(rows(user, "SELECT v FROM t" + then)).containsExactly("a");
    administer("DELETE FROM members");
    denied(user, "SELECT v FROM t" + then);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE VIEW mine AS SELECT v FROM t JOIN members USING (id) WHERE who = current_user",
        "CREATE VIEW mine WITH (security_barrier) AS SELECT v FROM t WHERE id IN (SELECT id FROM"
            + " members)",
        "CREATE VIEW mine AS SELECT v FROM t WHERE is_member(id)",
        "CREATE VIEW mine AS SELECT * FROM my_rows() v",
        "CREATE VIEW mine AS SELECT v FROM t JOIN members USING (id) JOIN"
            + " information_schema.enabled_roles ON role_name = who",
        "CREATE VIEW mine AS SELECT v FROM t JOIN members USING (id) WHERE pg_has_role(who,"
            + " 'member')",
        "CREATE VIEW mine AS SELECT 'a' AS v FROM members WHERE id IN (SELECT id FROM members WHERE"
            + " who = current_user)"
      })
  void aViewOrADefinerDoesNotDecideByFormerMembers(String view) throws Exception {
    administer(
        "CREATE TABLE members AS SELECT 1 AS id, '@'::name AS who",
        "CREATE FUNCTION is_member(int) RETURNS boolean SECURITY DEFINER LANGUAGE plpgsql AS 'BEGIN"
            + " RETURN $1 IN (SELECT id FROM members); END'",
        "CREATE FUNCTION my_rows() RETURNS SETOF text SECURITY DEFINER LANGUAGE sql AS 'SELECT v"
            + " FROM t JOIN members USING (id)'",
        view,
        "GRANT SELECT ON mine TO @");
    String then = moment();
    assertThat(rows(user, "SELECT v FROM mine" + then)).containsExactly("a");
    administer("DELETE FROM members");
    denied(user, "SELECT v FROM mine" + then);
    assertThat(rows(admin, "SELECT count(*) FROM members" + then)).containsExactly("1");
  }

  @Test
  void aDefinerDoesNotDecideByATableThatWasSwappedOut() throws Exception {
    administer(
        "CREATE TABLE members AS SELECT 1 AS id",
        "CREATE FUNCTION my_rows() RETURNS SETOF text SECURITY DEFINER LANGUAGE sql AS 'SELECT v"
            + " FROM t JOIN members USING (id)'");
    String then = moment();
    administer("ALTER TABLE members RENAME TO former", "CREATE TABLE members (id int)");
    denied(user, "SELECT * FROM my_rows()" + then);
  }

  @Test
  void aViewThatTreatsAllReadersAlikeShowsItsPast() throws Exception {
    administer(
        "CREATE TABLE u AS SELECT 1 AS id",
        "CREATE VIEW report AS SELECT v FROM t JOIN u USING (id)",
        "GRANT SELECT ON report TO @");
    String then = moment();
    administer("DELETE FROM u");
    assertThat(rows(user, "SELECT v FROM report" + then)).containsExactly("a");
  }

  @Test
  void nobodyTakesOverTheRoleOfDatabaseOwners() {
    for (String change : List.of("RENAME TO other", "LOGIN")) {
      assertThatThrownBy(() -> administer("ALTER ROLE pg_database_owner " + change))
          .hasFieldOrPropertyWithValue("SQLState", "42939");
    }
  }

  @Test
  void theRoleOfDatabaseOwnersHasNoExplicitMemberships() {
    for (String sql :
        List.of(
            "GRANT pg_database_owner TO @",
            "GRANT @ TO pg_database_owner",
            "CREATE ROLE @x IN ROLE pg_database_owner",
            "CREATE ROLE @x ROLE pg_database_owner")) {
      assertThatThrownBy(() -> administer(sql), "%s", sql)
          .hasFieldOrPropertyWithValue("SQLState", "0A000");
    }
  }

  @Test
  void theFunctionsOfAnExtensionKeepTheirPrivilegesInAClone() throws SQLException {
    administer(
        "CREATE EXTENSION pg_trgm",
        "REVOKE EXECUTE ON ALL FUNCTIONS IN SCHEMA public FROM PUBLIC",
        "GRANT EXECUTE ON FUNCTION show_trgm(text) TO @",
        "CREATE DATABASE @copy TEMPLATE @");
    try (Connection copy = CLUSTER.connect(0, "massif", name + "copy")) {
      run(copy, "SET ROLE " + name);
      assertThat(rows(copy, "SELECT show_trgm('')")).containsExactly("{}");
      denied(copy, "SELECT similarity('a', 'b')");
    }
  }

  @Test
  void theOwnerOfOneDatabaseHasNoRightsInAnother() throws SQLException {
    administer(
        "CREATE DATABASE @own OWNER @",
        "ALTER TABLE t OWNER TO pg_database_owner",
        "ALTER TABLE t SPLIT AT VALUES (2)");
    String keys = "SELECT start_key FROM massif_internal.massif_ranges WHERE start_key IS NOT NULL";
    List<String> visible = rows(user, keys);
    denied(user, "TABLE t");
    try (Connection owner = CLUSTER.connect(0, name, name + "own")) {
      assertThat(rows(owner, keys)).isEqualTo(visible);
      denied(owner, "REASSIGN OWNED BY pg_database_owner TO " + name);
      run(owner, "SET ROLE pg_database_owner");
      assertThat(rows(owner, keys)).isEqualTo(visible);
    }
    administer("ALTER DATABASE @ OWNER TO @");
    assertThat(rows(user, keys)).hasSizeGreaterThan(visible.size());
  }

  @Test
  void aLargeObjectOfThePastNeedsItsOwnerThenAndNow() throws Exception {
    run(user, "SELECT lo_from_bytea(1, 'a'), lo_from_bytea(2, 'b')");
    administer("SELECT lo_from_bytea(3, 'c')");
    String then = moment();
    administer("ALTER LARGE OBJECT 2 OWNER TO massif", "SELECT lo_unlink(3)");
    run(user, "SELECT lo_unlink(1), lo_create(3)");
    assertThat(rows(user, "SELECT lo_get(n) FROM (VALUES (1::oid)) v (n)" + then))
        .containsExactly("\\x61");
    denied(user, "SELECT lo_get(n) FROM (VALUES (2::oid)) v (n)" + then);
    denied(user, "SELECT lo_get(n) FROM (VALUES (3::oid)) v (n)" + then);
  }

  @Test
  void aNewRoleGetsNoLargeObjectByItsName() throws SQLException {
    withoutRole("visitor", "SELECT lo_create(1)");
    administer("CREATE ROLE visitor", "SET ROLE visitor");
    denied(admin, "SELECT lo_get(1)");
  }

  @Test
  void restoredCodeOfAMissingRoleGetsAStandIn() throws SQLException {
    administer(
        "GRANT CREATE ON DATABASE @ TO @",
        "CREATE ROLE plain",
        "CREATE TABLE data (id serial)",
        "ALTER TABLE data OWNER TO plain");
    run(
        user,
        "CREATE FUNCTION who() RETURNS text SECURITY DEFINER RETURN current_user",
        "CREATE VIEW peek AS TABLE t",
        "CREATE TABLE own AS SELECT 1",
        "CREATE VIEW of_own AS TABLE own",
        "CREATE EXTENSION hstore",
        "SELECT lo_create(1)");
    try (var _ = NodeDestinations.mount("owners", new SimulatedDestinations())) {
      administer(
          "BACKUP DATABASE @ INTO 'owners://b'",
          "DROP OWNED BY @, plain",
          "DROP ROLE @, plain",
          "RESTORE DATABASE @ FROM LATEST IN 'owners://b' WITH new_db_name = 'without'",
          "CREATE ROLE @",
          "RESTORE DATABASE @ FROM LATEST IN 'owners://b' WITH new_db_name = 'again'");
    }
    String owners =
        "SELECT who() UNION SELECT pg_get_userbyid(lomowner) FROM pg_largeobject_metadata UNION"
            + " SELECT pg_get_userbyid(extowner) FROM pg_extension WHERE extname = 'hstore'";
    try (Connection without = CLUSTER.connect(0, "massif", "without");
        Connection again = CLUSTER.connect(0, "massif", "again")) {
      assertThat(rows(without, owners)).containsExactly("restored_" + name);
      assertThat(rows(again, owners)).containsExactly(name);
      assertThat(rows(without, "TABLE of_own")).containsExactly("1");
      denied(without, "TABLE peek");
      assertThat(rows(without, "SELECT tableowner FROM pg_tables WHERE tablename = 'data'"))
          .containsExactly("massif");
    }
  }

  @Test
  void objectsKeepTheirOwnerWhenRolesExchangeNames() throws SQLException {
    administer(
        "CREATE ROLE @_a",
        "CREATE ROLE @_b",
        "GRANT SELECT ON t TO @_a",
        "SET ROLE @_a",
        "CREATE VIEW v AS TABLE t",
        "CREATE FUNCTION who() RETURNS text SECURITY DEFINER RETURN current_user",
        "RESET ROLE");
    String query = "SELECT count(*) || who() FROM v";
    assertThat(rows(admin, query)).containsExactly("2" + name + "_a");
    administer("ALTER ROLE @_a RENAME TO @_c", "ALTER ROLE @_b RENAME TO @_a");
    assertThat(rows(admin, query)).containsExactly("2" + name + "_c");
    administer("DROP ROLE @_a");
  }

  @Test
  void aRenameOfItsOwnerDoesNotChangeATable() throws SQLException {
    administer(
        "CREATE ROLE @_a", "ALTER TABLE t OWNER TO @_a", "BEGIN", "ALTER ROLE @_a RENAME TO @_b");
    try (Connection other = CLUSTER.connect(0, "massif", name)) {
      run(other, "COMMENT ON TABLE t IS 'changed meanwhile'");
    }
    administer("COMMIT");
    assertThat(rows(admin, "SELECT tableowner FROM pg_tables WHERE tablename = 't'"))
        .containsExactly(name + "_b");
  }

  @Test
  void onlyASuperuserGivesARoleTheObjectsOfATrustedUser() throws SQLException {
    withoutRole("roleless", "CREATE TABLE left_behind AS SELECT 1");
    administer("ALTER ROLE @ CREATEROLE", "CREATE ROLE @_a ADMIN @");
    denied(user, "CREATE ROLE roleless");
    denied(user, "ALTER ROLE " + name + "_a RENAME TO roleless");
    administer("CREATE ROLE roleless", "SET ROLE roleless");
    assertThat(rows(admin, "TABLE left_behind")).containsExactly("1");
  }

  @Test
  void anOrdinaryRoleCannotHideABuiltInObject() throws SQLException {
    run(
        user,
        "CREATE DOMAIN money AS text",
        "CREATE VIEW pg_stat_database AS SELECT 'own' AS datname");
    String query =
        "SELECT '1'::money::text || ' ' || count(*) FROM pg_stat_database WHERE datname = 'own'";
    assertThat(rows(admin, query)).containsExactly("$1.00 0");
    administer("ALTER DATABASE @ OWNER TO @");
    assertThat(rows(admin, query)).containsExactly("$1.00 0");
    administer("ALTER ROLE @ SUPERUSER");
    assertThat(rows(admin, query)).containsExactly("$1.00 0");
    administer("ALTER ROLE @ NOSUPERUSER");
    assertThat(rows(admin, query)).containsExactly("$1.00 0");
  }

  @Test
  void thePastOfATableDoesNotOpenItsFormerPartitions() throws Exception {
    for (String table : List.of("p", "q", "r")) {
      administer(
          "CREATE TABLE %1$s (i int) PARTITION BY LIST (i); CREATE TABLE %1$s1 PARTITION OF %1$s DEFAULT; INSERT INTO %1$s VALUES (1)"
              .formatted(table));
    }
    administer("GRANT SELECT ON p, r TO @");
    String then = moment();
    administer("ALTER TABLE p DETACH PARTITION p1", "DROP TABLE q1, r1", "GRANT SELECT ON q TO @");
    denied(user, "SELECT * FROM p" + then);
    denied(user, "SELECT * FROM q" + then);
    assertThat(rows(user, "SELECT * FROM r" + then)).containsExactly("1");
    administer("GRANT SELECT ON p1 TO @");
    assertThat(rows(user, "SELECT * FROM p" + then)).containsExactly("1");
  }

  @Test
  void viewsAndDefinersDoNotLendADroppedColumn() throws Exception {
    administer(
        "CREATE VIEW whole AS SELECT to_json(t) FROM t",
        "CREATE FUNCTION one() RETURNS json SECURITY DEFINER LANGUAGE sql AS 'SELECT to_json(t)"
            + " FROM t'");
    String then = moment();
    administer("ALTER TABLE t DROP v", "GRANT SELECT ON t, whole TO @");
    denied(user, "SELECT * FROM whole" + then);
    denied(user, "SELECT one() FROM t" + then);
  }

  @Test
  void aRewriteAsTheOwnerFailsRatherThanMissHiddenRows() throws SQLException {
    run(
        user,
        "CREATE TABLE own (i int, j int CHECK (j > 0))",
        "INSERT INTO own VALUES (1, 1)",
        "ALTER TABLE own ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
    administer(
        "CREATE TYPE letter AS ENUM ('a', 'b')",
        "GRANT SELECT ON t TO @",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "CREATE FUNCTION look_up(int) RETURNS letter STABLE RETURN (SELECT v::letter FROM t WHERE"
            + " id = $1)");
    String retype = "ALTER TABLE own ALTER i TYPE letter USING look_up(i)";
    denied(admin, retype);
    administer("ALTER TABLE t DISABLE ROW LEVEL SECURITY", retype);
    assertThat(rows(admin, "SELECT i || current_setting('row_security') FROM own"))
        .containsExactly("aon");
  }

  @Test
  void aRestoreFollowsRenamedRolesAndDistrustsASuperuserNamesake() throws SQLException {
    administer(
        "CREATE ROLE @_a",
        "CREATE ROLE @_b",
        "CREATE FUNCTION a() RETURNS text SECURITY DEFINER RETURN current_user",
        "CREATE FUNCTION b() RETURNS text SECURITY DEFINER RETURN current_user",
        "ALTER FUNCTION a OWNER TO @_a",
        "ALTER FUNCTION b OWNER TO @_b",
        "CREATE POLICY p ON t AS RESTRICTIVE TO @_a USING (false)");
    try (var _ = NodeDestinations.mount("renamed", new SimulatedDestinations())) {
      administer(
          "BACKUP DATABASE @ INTO 'renamed://b'",
          "ALTER ROLE @_a RENAME TO @_c",
          "CREATE ROLE @_a",
          "DROP OWNED BY @_b",
          "DROP ROLE @_b",
          "CREATE ROLE @_b SUPERUSER",
          "RESTORE DATABASE @ FROM LATEST IN 'renamed://b' WITH new_db_name = 'renamed'");
    }
    try (Connection restored = CLUSTER.connect(0, "massif", "renamed")) {
      assertThat(rows(restored, "SELECT concat_ws(' ', a(), b(), roles) FROM pg_policies"))
          .containsExactly("@_c restored_@_b {@_c}".replace("@", name));
    }
  }

  @Test
  void aRestoredTableDoesNotAdoptAnotherRolesRoutineOrType() throws SQLException {
    String function = "CREATE FUNCTION ok() RETURNS boolean STABLE RETURN true";
    String type = "CREATE TYPE letter AS ENUM ('a')";
    String restore = "RESTORE TABLE t FROM LATEST IN 'adopted://b'";
    administer(function, type, "ALTER TABLE t ADD l letter", "CREATE POLICY p ON t USING (ok())");
    try (var _ = NodeDestinations.mount("adopted", new SimulatedDestinations())) {
      administer(
          "BACKUP TABLE t INTO 'adopted://b'",
          "DROP TABLE t",
          "DROP FUNCTION ok",
          "DROP TYPE letter");
      run(user, function);
      assertThatThrownBy(() -> administer(restore))
          .hasFieldOrPropertyWithValue("SQLState", "42723");
      run(user, "DROP FUNCTION ok", type);
      assertThatThrownBy(() -> administer(restore))
          .hasFieldOrPropertyWithValue("SQLState", "42710");
      administer("ALTER TYPE letter OWNER TO massif", restore);
    }
    assertThat(rows(admin, "TABLE t")).hasSize(2);
  }

  @Test
  void aHandlerCannotTurnARefusalOfThePastIntoAccess() throws Exception {
    administer(
        "CREATE TABLE bans (who text)",
        "GRANT SELECT ON t, bans TO @",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "CREATE FUNCTION banned() RETURNS boolean STABLE LANGUAGE plpgsql AS 'BEGIN RETURN EXISTS"
            + " (TABLE bans); EXCEPTION WHEN OTHERS THEN RETURN false; END'",
        "CREATE POLICY p ON t USING (NOT banned())");
    String then = moment();
    administer("INSERT INTO bans VALUES ('@')");
    denied(user, "SELECT * FROM t" + then);
  }
}
