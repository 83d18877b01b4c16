package io.massifdb.sqltests.ttl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.sqltests.ttl.Ttls.OFTEN;
import static io.massifdb.sqltests.ttl.Ttls.PAST;
import static io.massifdb.sqltests.ttl.Ttls.awaitRound;
import static io.massifdb.sqltests.ttl.Ttls.awaitRows;
import static io.massifdb.sqltests.ttl.Ttls.notices;
import static io.massifdb.sqltests.ttl.Ttls.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.SimulatedDestinations;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restored tables, clones, dumps and standbys do not begin to delete by themselves.
@Tag("slow")
@Timeout(90)
class TtlCopiesTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static Connection sql;

  @BeforeAll
  static void connect() throws SQLException {
    sql = CLUSTER.connect(0);
    Ttls.hurry(sql);
  }

  @AfterAll
  static void disconnect() throws SQLException {
    sql.close();
  }

  /// Its rows have expired, but its job is not due.
  private static void createExpired(Connection in, String table) throws SQLException {
    run(
        in,
        "CREATE TABLE %s (id int PRIMARY KEY, e timestamptz) PARTITION BY RANGE (id)"
                .formatted(table)
            + " WITH (ttl_expiration_expression = 'e', ttl_job_cron = '@every 30000d')",
        "CREATE TABLE %s_all PARTITION OF %s DEFAULT".formatted(table, table),
        "INSERT INTO %s VALUES (1, %s)".formatted(table, PAST));
  }

  private static String remark(String table) {
    return "the TTL of table public.%s is paused: ALTER TABLE public.%s RESET (ttl_pause) starts it"
        .formatted(table, table);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DROP TABLE undone", "TRUNCATE undone", "DROP TABLE undone_all"})
  void rowsThatReturnFromTheHistoryPauseTheTtl(String mistake) throws SQLException {
    createExpired(sql, "undone");
    run(sql, "SELECT pg_sleep(0.002)");
    String before = rows(sql, "SELECT massif_cluster_time()").getFirst();
    run(sql, "SELECT pg_sleep(0.002)", mistake);
    assertThat(notices(sql, "RESTORE TABLE undone AS OF SYSTEM TIME '" + before + "'"))
        .contains(remark("undone"));
    assertThat(status(sql, "undone", "state")).isEqualTo("paused");
    assertThat(rows(sql, "TABLE undone")).hasSize(1);
    run(sql, "DROP TABLE undone");
  }

  @Test
  void clonesAndRestoredBackupsArePausedUntilTheyAreStarted() throws SQLException {
    run(sql, "CREATE DATABASE original");
    try (Connection original = CLUSTER.connect(0, "massif", "original");
        var _ = NodeDestinations.mount("expiring", new SimulatedDestinations())) {
      createExpired(original, "t");
      run(sql, "BACKUP DATABASE original INTO 'expiring://b'");
      assertThat(notices(sql, "CREATE DATABASE cloned TEMPLATE original")).contains(remark("t"));
      assertThat(
              notices(
                  sql,
                  "RESTORE DATABASE original FROM LATEST IN 'expiring://b' WITH new_db_name ="
                      + " 'restored'"))
          .contains(remark("t"));
    }
    assertThat(
            rows(
                sql,
                "SELECT database_name, state FROM massif_internal.massif_row_ttl WHERE table_name ="
                    + " 'public.t' ORDER BY 1"))
        .containsExactly("cloned|paused", "original|scheduled", "restored|paused");
    try (Connection restored = CLUSTER.connect(0, "massif", "restored")) {
      run(restored, "ALTER TABLE t SET (" + OFTEN + ")");
      awaitRound(sql);
      assertThat(rows(restored, "TABLE t")).hasSize(1);
      run(restored, "ALTER TABLE public.t RESET (ttl_pause)");
      awaitRows(restored, "TABLE t");
    }
    run(sql, "DROP DATABASE original", "DROP DATABASE cloned", "DROP DATABASE restored");
  }

  @Test
  void aTableThatIsCreatedFromItsOptionsAsByADumpIsPaused() throws SQLException {
    createExpired(sql, "dumped");
    String options =
        rows(
                sql,
                "SELECT string_agg(format('%I=%L', option_name, option_value), ', ')"
                    + " FROM pg_class, pg_options_to_table(reloptions) WHERE relname = 'dumped'")
            .getFirst();
    assertThat(notices(sql, "CREATE TABLE loaded (e timestamptz) WITH (" + options + ")"))
        .containsExactly(remark("loaded"));
    assertThat(status(sql, "loaded", "state")).isEqualTo("paused");
    run(sql, "DROP TABLE dumped, loaded");
  }

  @Test
  void aStandbyGetsThePrimarysDeletesAndIsPausedByAFailover() throws SQLException {
    run(sql, "CREATE DATABASE leader", "CREATE DATABASE follower");
    try (Connection primary = CLUSTER.connect(0, "massif", "leader");
        Connection standby = CLUSTER.connect(0, "massif", "follower")) {
      createExpired(primary, "s");
      createExpired(standby, "s");
      run(primary, "CREATE PUBLICATION p FOR ALL TABLES");
      run(
          standby,
          "DELETE FROM s",
          "CREATE SUBSCRIPTION standby CONNECTION 'host=127.0.0.1 port=%d user=massif dbname=leader' PUBLICATION p"
              .formatted(CLUSTER.running().sqlPort(0)),
          "ALTER TABLE s SET (" + OFTEN + ")");
      awaitRows(standby, "SELECT id FROM s", "1");
      awaitRound(sql);
      assertThat(status(standby, "s", "state, (SELECT count(*) FROM s)")).isEqualTo("subscribed|1");

      run(primary, "ALTER TABLE s SET (" + OFTEN + ")");
      awaitRows(standby, "TABLE s");
      run(primary, "ALTER TABLE s RESET (ttl)", "INSERT INTO s VALUES (2, " + PAST + ")");
      awaitRows(standby, "SELECT id FROM s", "2");

      run(standby, "ALTER SUBSCRIPTION standby DISABLE");
      assertThat(status(standby, "s", "state")).isEqualTo("subscribed");
      assertThat(notices(standby, "DROP SUBSCRIPTION standby")).contains(remark("s"));
      assertThat(status(standby, "s", "state, (SELECT count(*) FROM s)")).isEqualTo("paused|1");
      run(standby, "ALTER TABLE s RESET (ttl_pause)");
      awaitRows(standby, "TABLE s");
    }
  }
}
