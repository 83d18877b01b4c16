package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/// Three processes of the last release, whose launcher `massif.previous` names, are upgraded one at
/// a time under pgbench. Then a node joins, and a chain of backups that the last release began is
/// restored.
@Tag("upgrade")
@EnabledIfSystemProperty(named = "massif.previous", matches = ".+")
class UpgradeIT {
  private static final String SUMS =
      """
      SELECT (SELECT sum(abalance) FROM pgbench_accounts), (SELECT sum(tbalance) FROM pgbench_tellers),
        (SELECT sum(bbalance) FROM pgbench_branches), sum(delta), count(*),
        (SELECT count(*) FROM pgbench_accounts) FROM pgbench_history
      """;

  /// Objects whose stored forms differ between the releases, in the schema given.
  private static final String OBJECTS =
      """
      CREATE SCHEMA @;
      CREATE TABLE @.notes (id serial PRIMARY KEY, title citext CHECK (length(title) > 0), file oid);
      CREATE UNIQUE INDEX ON @.notes ((id * 2)) WHERE title <> 'none';
      CREATE VIEW @.titles AS SELECT upper(title) AS title, file FROM @.notes;
      CREATE PROCEDURE @.note(t text) LANGUAGE sql
        BEGIN ATOMIC INSERT INTO @.notes (title, file) VALUES (t, lo_from_bytea(0, 'x')); END;
      CREATE PUBLICATION @ FOR TABLE @.notes;
      """;

  private static final String LARGE_TABLE =
      """
      CREATE TABLE @ (id int PRIMARY KEY, n int, filler text);
      INSERT INTO @ SELECT i, 0, repeat('x', 3000) FROM generate_series(1, 3000) i;
      """;

  private static final String LARGE_TRANSACTION =
      """
      UPDATE @ SET n = 1;
      DELETE FROM @ WHERE id % 2 = 0;
      CREATE INDEX ON @ (n);
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @AutoClose private Cluster cluster;

  @Test
  void upgradeUnderLoadThenAddANodeAndRestore() throws Throwable {
    String release = System.getProperty("massif.previous");
    String backups = "'" + directory.resolve("backups") + "'";
    cluster = new Cluster(directory, Map.of(), "--insecure");
    cluster.useLauncher(release);
    cluster.found();
    try (Program init = pgbench(1, "-i", "-q")) {
      init.await(Duration.ofMinutes(5)).succeeded();
    }
    sql(1, "massif", "CREATE EXTENSION citext;" + OBJECTS.replace("@", "by_old"));
    cluster.query(1, "BACKUP DATABASE massif INTO " + backups);
    int releaseFormat = cluster.format(1);

    underLoad(3, () -> restart(Program.MASSIF, 1, 2));
    sql(1, "massif", OBJECTS.replace("@", "by_new"));
    addNotes(1, "massif");
    addNotes(3, "massif");
    writeMuch("mixed");
    assertSignalsReach(1, 3);
    assertSignalsReach(3, 1);
    if (releaseFormat < StoreFormat.CURRENT) {
      assertThat(cluster.massif("node", "finalize", "--rpc", cluster.rpc(1)).failed(1))
          .contains("node 3 speaks " + (releaseFormat - 1) + "-" + releaseFormat);
    }
    assertThat(cluster.format(1)).isEqualTo(releaseFormat);
    underLoad(
        2,
        () -> {
          restart(release, 1);
          addNotes(1, "massif");
          assertWritten(1, "mixed");
          restart(Program.MASSIF, 1, 3);
          assertThat(cluster.massif("node", "finalize", "--rpc", cluster.rpc(1)).succeeded())
              .startsWith("format version " + StoreFormat.CURRENT + " is active");
          cluster.start(List.of(4));
        });
    addNotes(4, "massif");
    writeMuch("finalized");
    assertWritten(4, "finalized");
    assertWritten(3, "mixed");
    assertThat(cluster.format(1)).isEqualTo(StoreFormat.CURRENT);

    String sums = sql(4, "massif", SUMS);
    assertThat(sums).matches("(-?\\d+)\\|\\1\\|\\1\\|\\1\\|\\d+\\|100000");
    cluster.query(4, "BACKUP DATABASE massif INTO LATEST IN " + backups);
    cluster.query(
        3, "RESTORE DATABASE massif FROM LATEST IN " + backups + " WITH new_db_name = 'restored'");
    assertThat(sql(1, "restored", SUMS)).isEqualTo(sums);
    addNotes(1, "restored");
    String files =
        "SELECT count(lo_get(file)) FROM (TABLE by_old.titles UNION ALL TABLE by_new.titles) t";
    assertThat(sql(2, "restored", files)).isEqualTo("10");
    assertThat(sql(2, "restored", "CHECK TABLE by_old.notes, by_new.notes")).isEmpty();
    System.out.println("sums after the upgrade and in the restored database: " + sums);
  }

  /// The transaction is too large for a gateway's buffer. Until the upgrade is finalized, a replica
  /// of the earlier release must be able to apply all that it writes.
  private void writeMuch(String table) throws Exception {
    sql(1, "massif", LARGE_TABLE.replace("@", table));
    sql(1, "massif", LARGE_TRANSACTION.replace("@", table));
  }

  /// A node of one release must find, cancel and end a session on a node of the other.
  private void assertSignalsReach(int from, int to) throws Exception {
    String url =
        "jdbc:postgresql://%s:%d/massif?user=massif"
            .formatted(cluster.host(to), cluster.sqlPort(to));
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      int pid = connection.unwrap(PGConnection.class).getBackendPID();
      assertThat(sql(from, "massif", "SELECT pg_cancel_backend(" + pid + ")")).isEqualTo("t");
      assertThat(sql(from, "massif", "SELECT pg_terminate_backend(" + pid + ", 30000)"))
          .isEqualTo("t");
      assertThatThrownBy(() -> statement.execute("SELECT 1")).isInstanceOf(SQLException.class);
    }
  }

  private void assertWritten(int node, String table) throws Exception {
    assertThat(sql(node, "massif", "SELECT count(*), sum(n) FROM " + table)).isEqualTo("1500|1500");
    assertThat(sql(node, "massif", "CHECK TABLE " + table)).isEmpty();
  }

  private void addNotes(int node, String database) throws Exception {
    sql(node, database, "CALL by_old.note('a'); CALL by_new.note('b')");
  }

  private void restart(String launcher, int... nodes) throws Exception {
    cluster.useLauncher(launcher);
    for (int node : nodes) {
      cluster.stop(List.of(node));
      cluster.start(List.of(node));
      cluster.await("health", Duration.ofSeconds(90), () -> cluster.status(node, "/health") == 200);
    }
  }

  /// pgbench does not reconnect, so it uses a node that the step leaves running.
  private void underLoad(int node, Executable step) throws Throwable {
    try (Program load = pgbench(node, "-n", "-c2", "-R30", "-T900", "--max-tries=0")) {
      awaitTransactions(node);
      step.execute();
      awaitTransactions(node);
      assertThat(load.log()).doesNotContain("error", "aborted");
      assertThat(load.isAlive()).isTrue();
    }
    String sessions = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'pgbench'";
    cluster.await("pgbench has left", Duration.ofSeconds(60), () -> count(node, sessions) == 0);
  }

  private void awaitTransactions(int node) throws Exception {
    String done = "SELECT count(*) FROM pgbench_history";
    long wanted = count(node, done) + 20;
    cluster.await("pgbench commits", Duration.ofSeconds(90), () -> count(node, done) >= wanted);
  }

  private long count(int node, String query) throws Exception {
    return Long.parseLong(sql(node, "massif", query));
  }

  private Program pgbench(int node, String... options) throws Exception {
    List<String> command = new ArrayList<>(List.of("pgbench"));
    command.addAll(List.of(options));
    return new Program(directory, target(node, "massif"), command);
  }

  private String sql(int node, String database, String text) throws Exception {
    return Program.run(directory, target(node, database), "psql", "-XqAt", "-c", text).succeeded();
  }

  private Map<String, String> target(int node, String database) {
    String port = Integer.toString(cluster.sqlPort(node));
    return Map.of(
        "PGHOST", Cluster.HOST, "PGPORT", port, "PGUSER", "massif", "PGDATABASE", database);
  }
}
