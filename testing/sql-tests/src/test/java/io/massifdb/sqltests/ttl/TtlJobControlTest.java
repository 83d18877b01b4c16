package io.massifdb.sqltests.ttl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.sqltests.ttl.Ttls.BY_E;
import static io.massifdb.sqltests.ttl.Ttls.FUTURE;
import static io.massifdb.sqltests.ttl.Ttls.PAST;
import static io.massifdb.sqltests.ttl.Ttls.awaitRound;
import static io.massifdb.sqltests.ttl.Ttls.awaitRows;
import static io.massifdb.sqltests.ttl.Ttls.awaitStatus;
import static io.massifdb.sqltests.ttl.Ttls.status;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What stops, pauses and redirects the running job of a TTL.
@Tag("slow")
@Timeout(90)
class TtlJobControlTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(3);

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

  /// Starts a job that needs minutes.
  private static String startSlowJob(Connection in, String table) throws SQLException {
    run(
        in,
        "CREATE TABLE %s WITH (%s, ttl_delete_rate_limit = 20, ttl_delete_batch_size = 1)"
                .formatted(table, BY_E)
            + " AS SELECT g AS id, "
            + PAST
            + " AS e FROM generate_series(1, 5000) g");
    awaitDeletes(in, table);
    return status(in, table, "job_id");
  }

  private static void awaitDeletes(Connection in, String table) throws SQLException {
    long before = count(in, table);
    eventually(() -> assertThat(count(in, table)).isLessThan(before));
  }

  private static long count(Connection in, String table) throws SQLException {
    return Long.parseLong(rows(in, "SELECT count(*) FROM " + table).getFirst());
  }

  private static void awaitJob(String id, String status) {
    awaitRows(sql, "SELECT status FROM massif_internal.massif_jobs WHERE job_id = " + id, status);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET (ttl_pause = true)", "RESET (ttl)"})
  void noRowGoesOnceTheTtlIsPausedOrRemoved(String action) throws SQLException {
    String job = startSlowJob(sql, "stopped");
    try (Connection other = CLUSTER.connect(1)) {
      run(other, "ALTER TABLE stopped " + action);
      long left = count(other, "stopped");
      awaitJob(job, "canceled");
      assertThat(count(other, "stopped")).isEqualTo(left);
    }
    run(sql, "DROP TABLE stopped");
  }

  @Test
  void aJobIsPausedResumedAndCancelledLikeOthers() throws SQLException {
    String job = startSlowJob(sql, "steered");
    run(sql, "PAUSE JOB " + job);
    awaitRows(sql, "SELECT FROM pg_stat_activity WHERE application_name = 'row-level TTL'");
    long left = count(sql, "steered");
    awaitRound(sql);
    assertThat(count(sql, "steered")).isEqualTo(left);
    assertThat(status(sql, "steered", "job_id, lag_seconds > 1")).isEqualTo(job + "|t");

    run(sql, "RESUME JOB " + job);
    awaitDeletes(sql, "steered");
    run(sql, "CANCEL JOB " + job);
    awaitStatus(sql, "steered", "last_status, job_id > " + job, "canceled|t");
    job = status(sql, "steered", "job_id");
    run(sql, "PAUSE JOB " + job, "DROP TABLE steered");
    awaitJob(job, "canceled");
  }

  @Test
  void theClusterSettingStopsAllJobs() throws SQLException {
    String job = startSlowJob(sql, "switched");
    run(sql, "SET CLUSTER SETTING sql.ttl.job.enabled = false");
    awaitJob(job, "canceled");
    awaitStatus(sql, "switched", "state, job_id IS NULL, lag_seconds > 2", "disabled|t|t");
    run(sql, "RESET CLUSTER SETTING sql.ttl.job.enabled");
    awaitDeletes(sql, "switched");
    run(sql, "DROP TABLE switched");
  }

  @Test
  void oneJobOutlastsMigrationsAndDelaysNone() throws SQLException {
    String job = startSlowJob(sql, "migrated");
    run(sql, "SET lock_timeout = '5s'");
    for (String change :
        List.of(
            "ALTER TABLE migrated ADD PRIMARY KEY (id)",
            "CREATE INDEX ON migrated (e DESC)",
            "ALTER TABLE migrated ALTER id TYPE text, ADD note text DEFAULT 'n'",
            "ALTER TABLE migrated RENAME e TO ends",
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name ="
                + " 'row-level TTL'",
            "BEGIN; LOCK migrated; SELECT pg_sleep(0.6); COMMIT")) {
      run(sql, change);
      awaitDeletes(sql, "migrated");
    }
    run(
        sql,
        "TRUNCATE migrated; INSERT INTO migrated VALUES ('1', " + PAST + "), ('2', " + FUTURE + ")",
        "RESET lock_timeout");
    awaitJob(job, "succeeded");
    assertThat(rows(sql, "SELECT id FROM migrated")).containsExactly("2");
    run(sql, "DROP TABLE migrated");
  }

  @Test
  void aResumedJobContinuesAtItsCheckpoint() throws SQLException {
    run(
        sql,
        "CREATE TABLE resumed WITH (%s, ttl_select_rate_limit = 100) AS".formatted(BY_E)
            + " SELECT CASE WHEN g = 700 THEN "
            + PAST
            + " END AS e FROM generate_series(1, 5000) g");
    awaitRows(sql, "SELECT count(e) FROM resumed", "0");
    String job = status(sql, "resumed", "job_id");
    run(sql, "PAUSE JOB " + job);
    awaitRows(sql, "SELECT FROM pg_stat_activity WHERE application_name = 'row-level TTL'");
    long before = rowsRead();

    run(sql, "ALTER TABLE resumed SET (ttl_job_cron = '@every 30000d', ttl_select_rate_limit = 0)");
    awaitStatus(sql, "resumed", "next_run > now() + interval '1 year'", "t");
    run(sql, "RESUME JOB " + job);
    awaitJob(job, "succeeded");
    assertThat(rowsRead() - before).isBetween(1L, 4900L);
    run(sql, "DROP TABLE resumed");
  }

  private static long rowsRead() {
    return CLUSTER.running().nodes().stream()
        .mapToLong(it -> it.node().ttls().counters().read())
        .sum();
  }

  @Test
  void aJobDoesNotKeepItsDatabaseFromBeingRenamedOrDropped() throws SQLException {
    run(sql, "CREATE DATABASE busy");
    String job;
    try (Connection busy = CLUSTER.connect(0, "massif", "busy")) {
      job = startSlowJob(busy, "t");
    }
    run(sql, "ALTER DATABASE busy RENAME TO renamed");
    awaitRows(
        sql,
        "SELECT application_name FROM pg_stat_activity WHERE datname = 'renamed'",
        "row-level TTL");
    run(sql, "DROP DATABASE renamed");
    awaitJob(job, "canceled");
  }
}
