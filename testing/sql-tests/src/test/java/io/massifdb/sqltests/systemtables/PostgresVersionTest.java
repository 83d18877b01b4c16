package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.server.embedded.EmbeddedCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// What happens when a cluster moves from version 15 to 18, and to a backup in a cluster of the
/// other version. Each test needs clusters of its own.
@Tag("slow")
class PostgresVersionTest {
  private static final String MOVE_UP = PostgresVersion.V18.statement();
  private static final String SHOW = "SHOW CLUSTER SETTING sql.postgresql_version";

  @TempDir Path folder;

  @Test
  void openSessionsAndCachedPlansOfOtherNodesFollow() throws SQLException {
    String shape = "SELECT count(*) FROM pg_class c, json_each(to_json(c)) WHERE relname = 'pg_am'";
    String quoted = "SELECT quote_ident('json')";
    try (EmbeddedCluster cluster = EmbeddedCluster.start(3, 0, 0, null);
        Connection admin = connect(cluster, 0);
        Connection open = connect(cluster, 2)) {
      PGConnection told = open.unwrap(PGConnection.class);
      run(
          open,
          "CREATE VIEW used AS SELECT * FROM pg_stat_user_tables",
          "CREATE TABLE pg_stat_io (own int)");
      assertThat(rows(open, shape)).containsExactly("33");
      assertThat(rows(open, quoted)).containsExactly("json");
      assertThat(told.getParameterStatuses())
          .containsEntry("server_version", "15.20")
          .doesNotContainKeys("search_path", "scram_iterations");

      run(admin, MOVE_UP);

      assertThat(rows(open, "SHOW server_version_num")).containsExactly("180006");
      assertThat(rows(open, shape)).containsExactly("34");
      assertThat(rows(open, quoted)).containsExactly("\"json\"");
      assertThat(rows(open, "SELECT relname, seq_scan FROM used")).containsExactly("pg_stat_io|0");
      assertThat(rows(open, "SELECT count(own) FROM public.pg_stat_io")).containsExactly("0");
      assertThat(
              rows(
                  open, "SELECT last_seq_scan > now() - interval '1 min' FROM pg_stat_user_tables"))
          .containsExactly("t");
      run(open, "SET search_path = other");
      assertThat(told.getParameterStatuses())
          .containsEntry("server_version", "18.6")
          .containsEntry("search_path", "other")
          .containsEntry("scram_iterations", "4096");
      assertThat(rows(open, SHOW)).containsExactly("18");
    }
  }

  @Test
  void theVersionChangesBothWaysButOnlyOutsideOfABlock() throws SQLException {
    try (EmbeddedCluster cluster = oneNode();
        Connection admin = connect(cluster, 0)) {
      assertFails(
          admin, "SET CLUSTER SETTING sql.postgresql_version = 17", "22023", "not one of 15, 18");
      run(admin, "BEGIN");
      assertFails(admin, MOVE_UP, "25001", "transaction block");
      run(admin, "ROLLBACK");
      assertFails(admin, "DO $$BEGIN " + MOVE_UP + "; END$$", "25001", "SET CLUSTER SETTING");
      run(admin, MOVE_UP, MOVE_UP, "CREATE VIEW io AS TABLE pg_stat_io");
      assertFails(admin, PostgresVersion.V15.statement(), "55000", "view public.io");
      run(
          admin,
          "DROP VIEW io",
          "CREATE TABLE sums (a int PRIMARY KEY, b int GENERATED ALWAYS AS (a + 1) STORED)",
          "CREATE PUBLICATION whole FOR TABLE sums (a, b)");
      assertFails(admin, PostgresVersion.V15.statement(), "55000", "publication whole");
      run(admin, "DROP PUBLICATION whole", PostgresVersion.V15.statement());
      assertThat(rows(admin, "SHOW server_version_num")).containsExactly("150020");
      run(admin, "RESET CLUSTER SETTING sql.postgresql_version");
      run(admin, "ALTER RANGE default CONFIGURE ZONE USING num_replicas = 3");
      assertThat(rows(admin, SHOW)).containsExactly("18");
    }
  }

  @Test
  void objectsThatNeedTheOldShapePreventTheMove() throws SQLException {
    try (EmbeddedCluster cluster = oneNode();
        Connection admin = connect(cluster, 0);
        Connection late = connect(cluster, 0)) {
      run(
          admin,
          "CREATE VIEW writer AS SELECT * FROM pg_stat_bgwriter",
          "CREATE TABLE saved (classes pg_class[])",
          "CREATE FUNCTION scans() RETURNS SETOF pg_stat_user_tables BEGIN ATOMIC TABLE"
              + " pg_stat_user_tables; END",
          "CREATE FUNCTION columns_of(c pg_class) RETURNS SETOF pg_attribute LANGUAGE sql AS"
              + " 'SELECT * FROM pg_attribute WHERE attrelid = c.oid AND c.relkind = ''r'''",
          "CREATE VIEW offsets AS SELECT attcacheoff FROM columns_of(NULL)",
          "CREATE TABLE names (n text)",
          "CREATE INDEX ON names (quote_ident(n))");
      assertFails(
          admin,
          MOVE_UP,
          "55000",
          "view public.writer of database massif",
          "table public.saved",
          "function public.scans",
          "view public.offsets");
      run(admin, "DROP VIEW writer, offsets", "DROP TABLE saved", "DROP FUNCTION scans");
      assertFails(admin, MOVE_UP, "55000", "quote_ident", "table public.names");
      run(admin, "DROP TABLE names");

      run(
          late,
          "SET repeat_transactions = off",
          "BEGIN",
          "CREATE VIEW writer AS SELECT * FROM pg_stat_bgwriter");
      run(admin, MOVE_UP);
      assertFails(late, "COMMIT", "40001", "version of PostgreSQL");
      assertThat(
              rows(
                  admin,
                  "SELECT attname FROM pg_class c, columns_of(c) WHERE relname = 'pg_am' AND attnum"
                      + " = 2"))
          .containsExactly("amname");
    }
  }

  @Test
  void aClusterTakesTheVersionOfItsBackup() throws SQLException {
    try (EmbeddedCluster cluster = oneNode();
        Connection source = connect(cluster, 0)) {
      run(source, "CREATE TABLE t AS SELECT 1 AS a", "BACKUP INTO " + uri("at15"));
      run(source, MOVE_UP, "CREATE VIEW io AS TABLE pg_stat_io", "BACKUP INTO " + uri("at18"));
    }
    try (EmbeddedCluster cluster = oneNode();
        Connection target = connect(cluster, 0)) {
      assertThat(warningOf(target, "RESTORE FROM LATEST IN " + uri("at18")))
          .contains("changes from 15");
      assertThat(rows(target, SHOW)).containsExactly("18");
      assertThat(rows(target, "TABLE io")).isEmpty();
    }
    try (EmbeddedCluster cluster = oneNode();
        Connection target = connect(cluster, 0)) {
      run(target, MOVE_UP);
      assertThat(warningOf(target, "RESTORE FROM LATEST IN " + uri("at15")))
          .contains("changes from 18");
      assertThat(rows(target, SHOW)).containsExactly("15");
      assertThat(rows(target, "TABLE t")).containsExactly("1");
    }
  }

  @Test
  void aDatabaseIsNotRestoredWhereItsViewsWouldFail() throws SQLException {
    String restore = "RESTORE DATABASE massif FROM LATEST IN %s WITH new_db_name = 'copy'";
    try (EmbeddedCluster cluster = oneNode();
        Connection admin = connect(cluster, 0)) {
      run(
          admin,
          "CREATE VIEW writer AS TABLE pg_stat_bgwriter",
          "BACKUP DATABASE massif INTO " + uri("at15"),
          "DROP VIEW writer",
          MOVE_UP);
      assertFails(admin, restore.formatted(uri("at15")), "55000", "view public.writer");
      run(
          admin,
          "CREATE VIEW io AS TABLE pg_stat_io",
          "BACKUP DATABASE massif INTO " + uri("at18"));
    }
    try (EmbeddedCluster cluster = oneNode();
        Connection admin = connect(cluster, 0)) {
      assertFails(admin, restore.formatted(uri("at18")), "55000", "view public.io");
      run(admin, MOVE_UP, restore.formatted(uri("at18")));
    }
  }

  @Test
  void indexedKeyWordsStayAtTheirVersion() throws SQLException {
    try (EmbeddedCluster cluster = oneNode();
        Connection admin = connect(cluster, 0)) {
      run(
          admin,
          "CREATE TABLE names (n text, quoted text GENERATED ALWAYS AS (quote_ident(n)) STORED)",
          "CREATE INDEX quotes ON names (quote_ident(n))",
          "BACKUP DATABASE massif INTO " + uri("quotes"),
          "CREATE FUNCTION quoted(text) RETURNS text IMMUTABLE RETURN quote_ident($1)",
          "CREATE FUNCTION indirect(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN"
              + " -- It's quoted.\nRETURN Quoted($1); END $$",
          "CREATE TABLE parts (n text) PARTITION BY LIST (indirect(n))",
          "CREATE TABLE plain (n text CHECK (quote_ident(n) = n))",
          "CREATE TABLE rates (r numeric)",
          "CREATE INDEX cubes ON rates ((r ^ 3))",
          "BACKUP TABLE rates INTO " + uri("powers"));
      assertFails(
          admin,
          MOVE_UP,
          "55000",
          "index quotes of table public.names",
          "the partition key of table public.parts");
      run(admin, "DROP INDEX quotes", "DROP TABLE parts");
      try (Statement move = admin.createStatement()) {
        move.execute(MOVE_UP);
        assertThat(move.getWarnings().getMessage())
            .startsWith("column quoted of table public.names");
        assertThat(move.getWarnings().getNextWarning().getMessage())
            .startsWith("constraint plain_n_check of table public.plain");
      }

      String restore =
          "RESTORE DATABASE massif FROM LATEST IN " + uri("quotes") + " WITH new_db_name = 'copy'";
      assertFails(admin, restore, "55000", "index quotes of table public.names");
      run(admin, "DROP TABLE rates");
      assertThat(warningOf(admin, "RESTORE TABLE rates FROM LATEST IN " + uri("powers")))
          .contains("index cubes of table public.rates", "run REINDEX");
    }
  }

  @Test
  void nowaitPassesItsOwnWaitersAtBothVersions() throws Exception {
    try (EmbeddedCluster cluster = oneNode();
        Connection holder = connect(cluster, 0);
        Connection waiter = connect(cluster, 0)) {
      run(holder, "CREATE TABLE busy (id int)");
      for (String version : List.of("15", "18")) {
        run(holder, "SET CLUSTER SETTING sql.postgresql_version = '" + version + "'");
        run(holder, "BEGIN", "SELECT FROM busy");
        FutureTask<Void> truncation =
            new FutureTask<>(() -> {
              run(waiter, "TRUNCATE busy");
              return null;
            });
        Thread.startVirtualThread(truncation);
        await("the TRUNCATE waits")
            .until(() -> !rows(holder, "SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty());
        for (String mode : List.of("ROW EXCLUSIVE", "SHARE")) {
          run(holder, "SAVEPOINT s", "LOCK busy IN " + mode + " MODE NOWAIT", "ROLLBACK TO s");
        }
        run(holder, "COMMIT");
        truncation.get();
      }
    }
  }

  private String uri(String name) {
    return "'" + folder.resolve(name) + "'";
  }

  private static EmbeddedCluster oneNode() {
    return EmbeddedCluster.start(1, 0, 0, null);
  }

  private static Connection connect(EmbeddedCluster cluster, int node) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + cluster.sqlPort(node) + "/massif", "massif", "");
  }

  private static String warningOf(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      var _ = statement.execute(sql);
      return String.valueOf(statement.getWarnings());
    }
  }

  private static void assertFails(
      Connection connection, String sql, String state, String... words) {
    assertThatThrownBy(() -> run(connection, sql))
        .hasMessageContainingAll(words)
        .hasFieldOrPropertyWithValue("SQLState", state);
  }
}
