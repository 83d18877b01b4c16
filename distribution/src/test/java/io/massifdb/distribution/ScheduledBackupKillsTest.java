package io.massifdb.distribution;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A schedule goes on while each of three processes is killed in turn.
@Tag("long")
@Tag("backup")
class ScheduledBackupKillsTest {
  private static final String PASSPHRASE = "open sesame";
  private static final String JOBS = " FROM massif_internal.massif_jobs WHERE kind = 'BACKUP'";

  @TempDir Path directory;
  private Cluster nodes;

  @Test
  @Timeout(300)
  void everyRunHasOneJobAndOldChainsGo() throws Exception {
    String place =
        "'%s' WITH encryption_passphrase = '%s'"
            .formatted(directory.resolve("backups"), PASSPHRASE);
    try (Cluster started = Cluster.founded(directory, 3)) {
      nodes = started;
      run("SET CLUSTER SETTING backup.schedule_interval = '200ms'");
      run("CREATE TABLE t (id int PRIMARY KEY)");
      run(
          "CREATE SCHEDULE s FOR BACKUP TABLE t INTO "
              + place
              + " RECURRING '@every 2s' FULL BACKUP '@every 8s'"
              + " WITH SCHEDULE OPTIONS first_run = 'now', retention = '4 seconds'");
      awaitBackup();
      String firstChain = column("SHOW SCHEDULES", "path").getFirst();
      for (int node = 1; node <= 3; node++) {
        run("INSERT INTO t VALUES (" + (node - 1) + ")");
        await("a backup runs").until(this::isBackupRunning);
        nodes.kill(node);
        awaitBackup();
        nodes.start(List.of(node));
      }
      run("PAUSE SCHEDULE s");
      await("the last backup has ended").until(() -> !isBackupRunning());

      assertThat(column("SELECT status" + JOBS, "status")).containsOnly("succeeded");
      String overlaps =
          "SELECT job_id FROM (SELECT job_id, started,"
              + " lag(finished) OVER (ORDER BY started) AS earlier"
              + JOBS
              + ") j WHERE started < earlier";
      assertThat(column(overlaps, "job_id")).isEmpty();
      assertThat(directory.resolve("backups").resolve(firstChain)).doesNotExist();
      run("DROP TABLE t");
      run("RESTORE TABLE t FROM LATEST IN " + place);
      assertThat(column("SELECT id FROM t ORDER BY id", "id")).containsExactly("0", "1", "2");
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(this::isLogOrBackup).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
            .as("%s", file)
            .doesNotContain(PASSPHRASE);
      }
    }
  }

  private boolean isLogOrBackup(Path file) {
    String name = directory.relativize(file).toString();
    return Files.isRegularFile(file) && name.matches(".*\\.(out|err)|backups/.*|data./audit/.*");
  }

  /// Until the schedule has a backup of a moment after this call began.
  private void awaitBackup() {
    Instant begun = Instant.now();
    await("a new backup")
        .pollInterval(Duration.ofMillis(300))
        .ignoreExceptionsInstanceOf(SQLException.class)
        .untilAsserted(() -> {
          try (Connection connection = connect();
              Statement statement = connection.createStatement();
              ResultSet row = statement.executeQuery("SHOW SCHEDULES")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getTimestamp("backed_up_to"))
                .as("last error: %s", row.getString("last_error"))
                .isAfter(begun);
          }
        });
  }

  private boolean isBackupRunning() throws SQLException {
    return column("SHOW SCHEDULES", "running_job").getFirst() != null;
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(nodes.url(), "massif", "");
  }

  private void run(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private List<String> column(String sql, String name) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(name));
      }
      return values;
    }
  }
}
