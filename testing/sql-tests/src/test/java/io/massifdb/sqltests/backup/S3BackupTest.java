package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.abort;

import io.massifdb.cluster.job.JobStatus;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.seam.archive.DirectoryRules;
import io.massifdb.server.seam.archive.NodeDestinations;
import io.massifdb.testkit.SeaweedServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// BACKUP and RESTORE against a real S3 server; skipped without one.
@Timeout(90)
@Tag("slow")
class S3BackupTest {
  private static SeaweedServer server;
  private static EmbeddedCluster cluster;
  private static Connection sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    server =
        SeaweedServer.start(
                directory, FreePorts.addresses(8), new NodeDestinations(DirectoryRules.NOWHERE))
            .orElseGet(() -> abort("SeaweedFS is not installed"));
    cluster = EmbeddedCluster.start(1, 0, 0, null);
    sql =
        DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:" + cluster.sqlPort(0) + "/massif", "massif", "");
    run(sql, "SET CLUSTER SETTING backup.file_size = '2KiB'");
  }

  @AfterAll
  static void stop() throws Exception {
    try (var _ = server;
        var _ = cluster;
        var _ = sql) {
      // Closes those that were started.
    }
  }

  @Test
  void encryptedFullAndIncrementalBackupsRestore() throws SQLException {
    String place = "'" + server.uri("chain") + "' WITH encryption_passphrase = 'open sesame'";
    fill("a", 200);
    run(sql, "BACKUP TABLE a INTO " + place);
    run(sql, "DELETE FROM a WHERE id % 7 = 0", "BACKUP TABLE a INTO LATEST IN " + place);
    List<String> before = content("a");
    run(sql, "DROP TABLE a");

    assertRefused("28P01", "RESTORE TABLE a FROM LATEST IN " + place.replace("sesame", "barley"));
    run(sql, "RESTORE TABLE a FROM LATEST IN " + place);
    assertThat(content("a")).isEqualTo(before);
    assertThat(rows(sql, "SHOW JOBS").toString()).doesNotContain(SeaweedServer.SECRET, "sesame");
  }

  @Test
  void wrongKeysAndMissingBucketsFailAtOnce() {
    String schedule = "CREATE SCHEDULE s FOR BACKUP INTO '%s' RECURRING '@daily'";
    String absent = server.uri("absent/x", "writer", SeaweedServer.SECRET);
    String readOnly = server.uri("backups/x", "reader", SeaweedServer.SECRET);

    assertRefused("42501", "BACKUP INTO '" + server.uri("backups/x", "writer", "hush") + "'");
    assertRefused("42501", "BACKUP INTO '" + readOnly + "'");
    assertRefused("42501", schedule.formatted(readOnly));
    assertRefused("58P01", "BACKUP INTO '" + absent + "'");
    assertRefused("58P01", "RESTORE TABLE t FROM LATEST IN '" + absent + "'");
    assertRefused("58P01", schedule.formatted(absent));
  }

  @Test
  @Tag("long")
  @Tag("backup")
  void aBackupOutlastsTheDeathOfTheServer() throws Exception {
    String uri = server.uri("death");
    fill("b", 4_000);
    List<String> before = content("b");
    Destination destination = cluster.nodes().getFirst().node().destinations().open(uri);
    Jobs jobs = cluster.nodes().getFirst().node().services().jobs();
    String started = rows(sql, "BACKUP TABLE b INTO '" + uri + "' WITH detached").getFirst();
    long job = Long.parseLong(started.split("\\|")[0]);
    await("the backup has written a file", Duration.ofSeconds(90))
        .until(() -> !destination.list("").isEmpty());

    server.kill();
    assertRefused("58030", "SHOW BACKUPS IN '" + uri + "'");
    assertThat(jobs.find(job).orElseThrow().status()).isEqualTo(JobStatus.RUNNING);
    server.restart();

    jobs.await(job, () -> {}).requireSuccess();
    run(sql, "DROP TABLE b", "RESTORE TABLE b FROM LATEST IN '" + uri + "'");
    assertThat(content("b")).isEqualTo(before);
  }

  private static void fill(String table, int count) throws SQLException {
    run(
        sql,
        "CREATE TABLE " + table + " (id int PRIMARY KEY, note text)",
        "INSERT INTO %s SELECT i, md5(i::text) FROM generate_series(1, %s) i"
            .formatted(table, count));
  }

  private static List<String> content(String table) throws SQLException {
    return rows(sql, "SELECT * FROM " + table + " ORDER BY id");
  }

  private static void assertRefused(String state, String statement) {
    SQLException failure = catchThrowableOfType(SQLException.class, () -> run(sql, statement));
    assertThat((Throwable) failure).as(statement).isNotNull().hasMessageNotContaining("hush");
    assertThat(failure.getSQLState()).as(failure.getMessage()).isEqualTo(state);
  }
}
