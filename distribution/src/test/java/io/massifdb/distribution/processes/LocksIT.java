package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Table locks and advisory locks on three processes. `-Dmassif.scale=N` sets pgbench's scale.
@Tag("long")
@Tag("locks")
class LocksIT {
  private static final String MIGRATION =
"""
ALTER TABLE @ ADD note text
ALTER TABLE @ ADD kind int NOT NULL DEFAULT 1
ALTER TABLE @ ALTER note SET DEFAULT 'none'
CREATE INDEX CONCURRENTLY by_balance ON @ (abalance)
CREATE UNIQUE INDEX CONCURRENTLY by_branch ON @ (bid, aid)
ALTER TABLE @ ADD UNIQUE USING INDEX by_branch
CREATE INDEX CONCURRENTLY by_debt ON @ (abs(abalance)) WHERE abalance < 0
REINDEX INDEX CONCURRENTLY by_balance
ALTER TABLE @ ADD CONSTRAINT positive CHECK (aid > 0) NOT VALID
ALTER TABLE @ VALIDATE CONSTRAINT positive
ALTER TABLE @ ADD CONSTRAINT branch FOREIGN KEY (bid) REFERENCES pgbench_branches NOT VALID
ALTER TABLE @ VALIDATE CONSTRAINT branch
ALTER TABLE pgbench_history ADD FOREIGN KEY (aid) REFERENCES @
ALTER TABLE @ ALTER bid SET NOT NULL
ALTER TABLE @ RENAME note TO remark
ALTER TABLE @ ALTER kind TYPE text
DROP INDEX CONCURRENTLY by_balance
ALTER TABLE @ DROP remark
ALTER TABLE pgbench_tellers ADD wider bigint; UPDATE pgbench_tellers SET wider = tbalance; \
ALTER TABLE pgbench_tellers DROP tbalance; ALTER TABLE pgbench_tellers RENAME wider TO tbalance
ALTER TABLE pgbench_history RENAME TO past; CREATE TABLE pgbench_history AS TABLE past
"""
          .replace("@", "pgbench_accounts");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @AutoClose private Cluster cluster;
  private volatile boolean done;

  @BeforeEach
  void prepare() throws Exception {
    cluster = new Cluster(directory, Map.of(), "--insecure");
  }

  private String pgbench(int node, String options) throws Exception {
    String command =
        "pgbench -h %s -p %d -U massif %s massif"
            .formatted(Cluster.HOST, cluster.sqlPort(node), options);
    try (Program program = new Program(directory, Map.of(), List.of(command.split(" ")))) {
      return program.await(Duration.ofMinutes(30)).succeeded();
    }
  }

  private Connection connect(int node) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://%s:%d/massif?user=massif"
            .formatted(Cluster.HOST, cluster.sqlPort(node)));
  }

  /// The first value of the result, if there is one.
  private static String run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : null;
    }
  }

  @Test
  void twentyMigrationStepsFailNoTransaction() throws Exception {
    cluster.found("--default-isolation", "read-committed");
    pgbench(1, "-i -q -s " + Integer.getInteger("massif.scale", 10));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        Connection migration = connect(1)) {
      List<Future<Long>> loads =
          List.of(
              threads.submit(() -> load(2, "simple")), threads.submit(() -> load(3, "prepared")));
      try {
        for (String step : MIGRATION.lines().toList()) {
          Thread.sleep(500);
          long started = System.nanoTime();
          run(migration, step);
          System.out.printf("%6d ms %.80s%n", (System.nanoTime() - started) / 1_000_000, step);
        }
      } finally {
        done = true;
      }
      long committed = loads.get(0).get() + loads.get(1).get();
      System.out.println(committed + " transactions beside the migration");
      assertThat(run(migration, "SELECT count(*) FROM pgbench_history")).isEqualTo("" + committed);
      for (String table : List.of("accounts", "tellers", "branches")) {
        assertThat(
                run(migration, "SELECT sum(%.1sbalance) FROM pgbench_%s".formatted(table, table)))
            .isNotNull()
            .isEqualTo(run(migration, "SELECT sum(delta) FROM pgbench_history"));
      }
      assertThat(run(migration, "CHECK TABLE pgbench_accounts")).isNull();
    }
  }

  /// Each client gets a thread, because pgbench blocks its thread while it prepares a statement. If
  /// that waits behind an ALTER TABLE, which waits for another client of the same thread, pgbench
  /// hangs for good, on PostgreSQL too.
  private long load(int node, String protocol) throws Exception {
    long committed = 0;
    while (!done) {
      String report = pgbench(node, "-n -c 3 -j 3 -T 5 --failures-detailed -M " + protocol);
      assertThat(report).contains("failed transactions: 0 ");
      committed += Long.parseLong(report.replaceAll("(?s).*actually processed: (\\d+).*", "$1"));
    }
    return committed;
  }

  @Test
  void aCounterIsExactWhileEachNodeIsKilledAndPaused() throws Exception {
    cluster.found("--default-isolation", "read-committed");
    cluster.query(1, "CREATE TABLE counter AS SELECT 0 AS n; CREATE TABLE increments (n int)");
    Queue<Integer> acknowledged = new ConcurrentLinkedQueue<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Cluster.FOUNDERS.forEach(node -> threads.execute(() -> increment(node, acknowledged)));
      try {
        for (int node : Cluster.FOUNDERS) {
          try (Connection bystander = connect(node % 3 + 1)) {
            run(bystander, "SELECT pg_advisory_lock(2)");
            cluster.pause(node, Duration.ofSeconds(12));
            awaitProgress(acknowledged);
            cluster.kill(node);
            awaitProgress(acknowledged);
            cluster.start(List.of(node));
            assertThat(cluster.query(node, "SELECT pg_try_advisory_lock(2)::text"))
                .isEqualTo("false");
            assertThat(run(bystander, "SELECT pg_advisory_unlock(2)")).isEqualTo("t");
          }
        }
      } finally {
        done = true;
      }
    }
    int last = Integer.parseInt(cluster.query(1, "TABLE counter"));
    System.out.println(acknowledged.size() + " acknowledged increments, counter " + last);
    assertThat(acknowledged).doesNotHaveDuplicates().allMatch(it -> it <= last);
    assertThat(cluster.query(1, "SELECT count(*) FROM increments")).isEqualTo("" + last);
  }

  private void awaitProgress(Queue<Integer> acknowledged) throws Exception {
    int before = acknowledged.size();
    cluster.await(
        "the counter moves", Duration.ofSeconds(60), () -> acknowledged.size() > before + 10);
  }

  private void increment(int node, Queue<Integer> acknowledged) {
    while (!done) {
      try (Connection connection = connect(node)) {
        while (!done) {
          run(connection, "BEGIN; SELECT pg_advisory_xact_lock(1)");
          int next = Integer.parseInt(run(connection, "SELECT n + 1, pg_sleep(0.05) FROM counter"));
          run(
              connection,
              "UPDATE counter SET n = %d; INSERT INTO increments VALUES (%d); COMMIT"
                  .formatted(next, next));
          acknowledged.add(next);
        }
      } catch (SQLException _) {
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      }
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "massif.previous", matches = ".+")
  void locksHoldBesideThePreviousReleaseAndThroughFinalizing() throws Exception {
    String previous = System.getProperty("massif.previous");
    cluster.useLauncher(previous);
    cluster.found();
    cluster.query(1, "CREATE TABLE t AS SELECT 1 AS n");
    upgrade(1);
    try (Connection upgraded = connect(1)) {
      try (Connection old = connect(2)) {
        excludes(upgraded, old);
        excludes(old, upgraded);
      }
      run(upgraded, "SELECT pg_advisory_lock(2); CREATE INDEX ON t (n)");
      upgrade(2);
      upgrade(3);
      run(upgraded, "BEGIN; INSERT INTO t VALUES (2)");
      cluster.massif("node", "finalize", "--rpc", cluster.rpc(2)).succeeded();
      assertThat(cluster.query(2, "SELECT pg_try_advisory_lock(2)::text")).isEqualTo("false");
      assertThatThrownBy(() -> cluster.query(2, "SET lock_timeout = 500; TRUNCATE t"))
          .hasMessageContaining("lock timeout");
      run(upgraded, "COMMIT");
    }
  }

  private void upgrade(int node) throws Exception {
    cluster.stop(List.of(node));
    cluster.useLauncher(Program.MASSIF);
    cluster.start(List.of(node));
  }

  private static void excludes(Connection holder, Connection other) throws SQLException {
    for (List<String> pair :
        List.of(
            List.of("LOCK t IN SHARE MODE", "DELETE FROM t"),
            List.of("TABLE t", "LOCK t"),
            List.of("SELECT pg_advisory_xact_lock(1)", "SELECT pg_advisory_xact_lock(1)"))) {
      run(holder, "BEGIN; " + pair.getFirst());
      assertThat(
              run(
                  other,
                  "SELECT count(*) FROM pg_locks WHERE locktype IN ('relation', 'advisory')"))
          .isNotEqualTo("0");
      assertThatThrownBy(() -> run(other, "BEGIN; SET LOCAL lock_timeout = 500; " + pair.getLast()))
          .hasMessageContaining("lock timeout");
      run(other, "ROLLBACK");
      run(holder, "COMMIT");
    }
  }
}
