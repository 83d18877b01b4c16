package io.massifdb.distribution;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Backups and restores over real processes. `-Dmassif.rows` sizes the large table.
@Tag("long")
@Tag("backup")
@Timeout(900)
class DisasterRecoveryTest {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final int ROWS = Integer.getInteger("massif.rows", 1_000_000);
  private static final String SUMMARY =
      "SELECT count(*) || '/' || sum(id) || '/' || sum(length(note)) || '/' || sum(owner) FROM"
          + " large";

  @TempDir private Path directory;

  private Cluster start(String name, int count) throws Exception {
    return Cluster.founded(Files.createDirectory(directory.resolve(name)), count);
  }

  private String uri() {
    return "'" + directory.resolve("backups") + "'";
  }

  @Test
  void theBankIsRestoredToAMomentInAClusterOfAnotherSize() throws Exception {
    String moment;
    long asked;
    long answered;
    NotedTransfers transfers;
    try (Cluster nodes = start("lost", 3);
        Connection admin = connect(nodes, 1)) {
      NotedTransfers.create(admin);
      try (NotedTransfers load = new NotedTransfers(nodes.url(), 4)) {
        transfers = load;
        load.awaitMore(200);
        run(admin, "BACKUP INTO " + uri());
        load.awaitMore(200);
        run(admin, "BACKUP INTO LATEST IN " + uri());
        load.awaitMore(200);
        asked = System.nanoTime();
        moment = value(admin, "SELECT massif_cluster_time()");
        answered = System.nanoTime();
        load.awaitMore(200);
        run(admin, "BACKUP INTO LATEST IN " + uri());
        load.awaitMore(100);
        load.stop();
      }
      try (Statement statement = admin.createStatement()) {
        transfers.expect(statement, " AS OF SYSTEM TIME '" + moment + "'");
      }
    }
    // The nodes were killed. The new ones have other directories and addresses.
    try (Cluster nodes = start("new", 4);
        Connection admin = connect(nodes, 4)) {
      run(admin, "RESTORE FROM LATEST IN " + uri() + " AS OF SYSTEM TIME '" + moment + "'");
      transfers.checkRestored(admin, asked, answered);
      assertThat(value(admin, "CHECK TABLE account, transfer")).isNull();
      try (NotedTransfers load = new NotedTransfers(nodes.url(), 4)) {
        load.awaitMore(100);
        load.stop();
      }
      NotedTransfers.checkBalances(admin);
    }
  }

  @Test
  void aLargeRestoreGivesWayAndSurvivesItsNode() throws Exception {
    try (Cluster nodes = start("nodes", 3);
        Connection admin = connect(nodes, 2)) {
      String summary = backUpLargeTable(admin);
      NotedTransfers.create(admin);
      try (NotedTransfers load = new NotedTransfers(nodes.url(), 2)) {
        load.awaitMore(500);
        long calm = System.nanoTime();
        load.awaitMore(500);
        long began = System.nanoTime();
        run(admin, "RESTORE TABLE large FROM LATEST IN " + uri());
        long ended = System.nanoTime();
        load.stop();
        System.out.printf(
            "restored %d rows in %.1f s into %s; transfers before: %s; meanwhile: %s%n",
            ROWS,
            (ended - began) / 1e9,
            value(
                admin,
                "SELECT count(*) || ' ranges on ' || count(DISTINCT leaseholder) || ' nodes'"
                    + " FROM massif_ranges_of('large')"),
            load.describe(calm, began),
            load.describe(began, ended));
      }
      assertThat(value(admin, SUMMARY)).isEqualTo(summary);
      NotedTransfers.checkBalances(admin);

      run(admin, "DROP TABLE large");
      String job;
      try (Connection doomed = connect(nodes, 1)) {
        job = value(doomed, "RESTORE TABLE large FROM LATEST IN " + uri() + " WITH detached");
      }
      await("the job has restored rows", PATIENCE)
          .until(() -> Long.parseLong(job(admin, job, "rows")) > 0);
      nodes.kill(1);
      long killed = System.nanoTime();
      long atKill = Long.parseLong(job(admin, job, "rows"));
      assertThat(atKill).as("rows when the job's node was killed").isLessThan(ROWS);
      nodes.await(
          "the job has ended",
          PATIENCE,
          () -> {
            assertThat(Long.parseLong(job(admin, job, "rows"))).isGreaterThanOrEqualTo(atKill);
            return !job(admin, job, "status").equals("running");
          });
      System.out.printf(
          "killed at %d rows; done %.1f s later%n", atKill, (System.nanoTime() - killed) / 1e9);
      assertThat(job(admin, job, "status")).as("%s", nodes.logs()).isEqualTo("succeeded");
      assertThat(job(admin, job, "rows")).isEqualTo(Integer.toString(ROWS));
      assertThat(value(admin, SUMMARY)).isEqualTo(summary);
      assertThat(value(admin, "CHECK TABLE large")).isNull();
    }
  }

  /// Returns a summary of its rows, and drops it.
  private String backUpLargeTable(Connection admin) throws SQLException {
    run(
        admin,
        "BEGIN",
        "CREATE TABLE large (id bigint PRIMARY KEY, owner int, note text)",
        "CREATE INDEX ON large (owner)",
        "INSERT INTO large SELECT g, g % 9973, md5(g::text) || md5((-g)::text)"
            + " FROM generate_series(1, "
            + ROWS
            + ") g",
        "COMMIT",
        "BACKUP TABLE large INTO " + uri(),
        "UPDATE large SET note = 'changed', owner = -1 WHERE id % 1000 = 1",
        "BACKUP TABLE large INTO LATEST IN " + uri());
    String summary = value(admin, SUMMARY);
    run(admin, "DROP TABLE large");
    return summary;
  }

  private static Connection connect(Cluster nodes, int node) throws SQLException {
    String address = "127.0.0.1:" + nodes.sqlPort(node);
    return DriverManager.getConnection("jdbc:postgresql://" + address + "/massif", "massif", "");
  }

  private static String job(Connection connection, String id, String column) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SHOW JOBS")) {
      while (rows.next()) {
        if (rows.getString("id").equals(id)) {
          return rows.getString(column);
        }
      }
    }
    throw new AssertionError("there is no job " + id);
  }

  private static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /// The first value; null if there is no row.
  private static @Nullable String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return rows.next() ? rows.getString(1) : null;
    }
  }
}
