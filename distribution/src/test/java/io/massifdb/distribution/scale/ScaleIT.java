package io.massifdb.distribution.scale;

import static io.massifdb.distribution.harness.Cluster.FOUNDERS;
import static io.massifdb.testkit.Await.await;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Client;
import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Fault;
import io.massifdb.distribution.harness.Pgbench;
import io.massifdb.distribution.harness.Pgbench.Transaction;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Large tables and heavy load on one cluster of three nodes. `-Dmassif.scale.full=true` takes the
/// sizes of real use, and adds [Endurance].
@Tag("scale")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScaleIT {
  private static final boolean IS_FULL = Boolean.getBoolean("massif.scale.full");
  private static final Duration LIMIT = ofSeconds(sized(90, 900));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  private static Report report;
  private static Cluster cluster;

  @BeforeAll
  static void prepare() throws Exception {
    report = new Report("scale");
    cluster =
        new Cluster(directory, Program.javaOptions(IS_FULL ? "-Xmx1g" : "-Xmx640m"), "--insecure");
  }

  /// A skip before all tests would show no test as skipped.
  @BeforeEach
  void startOnce() throws Exception {
    Program.assumeInstalled("psql", "pgbench");
    if (cluster.node(1).starts() == 0) {
      cluster.found();
    }
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
    report.attachLogs(cluster);
  }

  @Test
  @Order(1)
  void pgbenchLoadsItsTables() throws Exception {
    int scale = sized(1, 10);
    int rows = scale * 100_000;
    node(1).run("pgbench", "-i", "-s" + scale).succeeded();
    expect(node(2), "SELECT count(*), max(aid) FROM pgbench_accounts", rows + "|" + rows);
  }

  @Test
  @Order(2)
  void rolledBackRowsDoNotHoldUpAReader() throws Exception {
    execute(node(1), "CREATE TABLE undone (id int PRIMARY KEY, n int)");
    execute(
        node(1),
        "BEGIN; INSERT INTO undone SELECT g, g FROM generate_series(1, %d) g; ROLLBACK"
            .formatted(sized(50_000, 1_000_000)));
    expect(node(2).within(ofSeconds(60)), "SELECT count(*) FROM undone", 0);
  }

  @Test
  @Order(3)
  void deletedJobsDoNotSlowTheHeadOfAQueue() throws Exception {
    int jobs = sized(40_000, 1_000_000);
    int seconds = sized(2, 10);
    String head = "SELECT id FROM q ORDER BY id LIMIT 1";
    execute(
        node(1),
        "CREATE TABLE q (id int PRIMARY KEY, job text); INSERT INTO q VALUES (2000000000)");
    Pgbench.rate(node(1), head, seconds); // This warms the JVM up.
    long before = Pgbench.rate(node(1), head, seconds);
    for (int first = 0; first < jobs; first += 5000) {
      execute(
          node(1),
          """
          INSERT INTO q SELECT g, 'job' FROM generate_series(%1$d, %1$d + 4999) g;
          DELETE FROM q WHERE id BETWEEN %1$d AND %1$d + 4999
          """
              .formatted(first));
    }
    expect(node(2), head, 2_000_000_000);

    // Two seconds measure too roughly for the bound of a half.
    int slowdownMax = sized(5, 2);
    // The compactions of three nodes can fill the first window. The cost of dead rows would stay.
    long after = 0;
    for (int window = 0; window < 3 && after * slowdownMax < before; window++) {
      after = Pgbench.rate(node(1), head, seconds);
    }
    report.say(
        "A queue's head is read %d times a second, and %d times after %d jobs."
            .formatted(before, after, jobs));
    assertThat(after * slowdownMax)
        .as("%d times the rate after the jobs", slowdownMax)
        .isGreaterThanOrEqualTo(before);
  }

  @Test
  @Order(4)
  void busyQueriesLeaveRoomForLoginsStatementsAndHealth() throws Exception {
    try (BusyQueries busy = new BusyQueries()) {
      busy.start(node(1), 2 * Runtime.getRuntime().availableProcessors());
      // The node has been overloaded for so long when the other clients come.
      Thread.sleep(ofSeconds(2));
      for (int node : FOUNDERS) {
        expect(
            node(node).within(ofSeconds(8)),
            "CREATE TABLE @ (id int); INSERT INTO @ VALUES (1); SELECT id FROM @"
                .replace("@", "beside" + node),
            1);
        awaitPage(node, "/health", "\"ok\"");
      }
    }
  }

  @Test
  @Order(5)
  void hugeStatementsArePlannedInTime() throws Exception {
    Duration limit = ofSeconds(20);
    String cases = "CASE ".repeat(30) + 1 + " WHEN 1 THEN 1 WHEN 2 THEN 2 ELSE 3 END".repeat(30);
    expect(node(1).within(limit), "SELECT " + cases, 1);

    StringBuilder joins = new StringBuilder("WITH c0 AS (SELECT 1 AS x)");
    for (int i = 1; i <= 25; i++) {
      joins.append(
          ", c%d AS (SELECT a.x FROM c%2$d a JOIN c%2$d b ON a.x = b.x)".formatted(i, i - 1));
    }
    expect(node(2).within(limit), joins + " SELECT x FROM c25", 1);

    expect(
        node(3).within(limit),
        "PREPARE p AS SELECT count(*) FROM generate_series(1, 5) g WHERE g IN (%s); EXECUTE p(%s)"
            .formatted(numbers("$", 16_000), numbers("", 16_000)),
        5);
  }

  @Test
  @Order(6)
  @Tag("long")
  void rowsOfThreeMegabytesAreReadThroughEachNode() throws Exception {
    execute(node(1), "CREATE TABLE wide (id int PRIMARY KEY, t text)");
    for (int id = 1; id <= 30; id++) {
      execute(node(1), "INSERT INTO wide VALUES (%1$d, repeat(md5('%1$d'), 93750))".formatted(id));
    }
    for (int node : FOUNDERS) {
      expect(
          node(node).within(ofSeconds(25)),
          "SELECT t FROM wide WHERE id IN (%s) \\g | wc -c".formatted(numbers("", 30)),
          90_000_030);
    }
  }

  @Test
  @Order(7)
  void updatesStayQuickBesideALoadAnIndexBuildAndBusyQueries() throws Exception {
    int rows = sized(20_000, 1_000_000);
    execute(
        node(1),
        """
        CREATE TABLE hot (id int PRIMARY KEY, n int); INSERT INTO hot VALUES (1, 0);
        CREATE TABLE loaded (id int PRIMARY KEY, n int);
        CREATE TABLE indexed AS SELECT g AS id, g %% 1000 AS n FROM generate_series(1, %d) g
        """
            .formatted(rows));
    updateHotRow(200);
    List<Transaction> updates = new ArrayList<>();
    try (BusyQueries busy = new BusyQueries();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int node : FOUNDERS) {
        busy.start(node(node), 4);
      }
      String insert = "INSERT INTO loaded SELECT g, g FROM generate_series(1, " + rows + ") g";
      Future<Duration> load = threads.submit(() -> execute(node(2), insert));
      Future<Duration> build =
          threads.submit(() -> execute(node(3), "CREATE INDEX ON indexed (n)"));
      do {
        updates.addAll(updateHotRow(100));
      } while (!load.isDone() || !build.isDone());
      report.say(
          "Beside 12 busy queries, %d rows are loaded in %d ms and indexed in %d ms."
              .formatted(rows, load.get().toMillis(), build.get().toMillis()));
    }
    assertThat(updates).allMatch(Transaction::succeeded);
    expect(node(2), "SELECT n - 200 FROM hot", updates.size());
    expect(node(1), "SELECT count(*) FROM loaded", rows);
    expect(node(1), "SELECT count(*) FROM indexed WHERE n = 7", rows / 1000);

    List<Duration> sorted = updates.stream().map(Transaction::took).sorted().toList();
    Duration percentile99 = sorted.get(sorted.size() * 99 / 100 - 1);
    report.say("Meanwhile 99 % of the updates take at most " + percentile99.toMillis() + " ms.");
    // The small run meets cold JVMs.
    assertThat(percentile99).isLessThan(ofMillis(sized(1000, 250)));
  }

  private static List<Transaction> updateHotRow(int times) throws Exception {
    List<String> update = List.of("UPDATE hot SET n = n + 1 WHERE id = 1");
    try (Pgbench updates = new Pgbench(node(1), update, "-t" + times)) {
      updates.await().succeeded();
      return updates.transactions();
    }
  }

  @Test
  @Order(8)
  @Tag("long")
  void theIntentsOfAKilledGatewayDoNotHoldUpOthers() throws Exception {
    // This is more than the write buffer holds, so the rows become intents.
    int rows = sized(5000, 1_000_000);
    int width = sized(2000, 10);
    Duration limit = ofSeconds(sized(20, 60));
    execute(
        node(1),
        "CREATE TABLE orphaned (id int PRIMARY KEY, n int, t text); INSERT INTO orphaned VALUES (0,"
            + " 0)");
    try (Program session = node(3).converse()) {
      session.write(
          """
          BEGIN; INSERT INTO orphaned SELECT g, 1, repeat('x', %d) FROM generate_series(1, %d) g;
          SELECT count(*) FROM orphaned;
          """
              .formatted(width, rows));
      session.awaitLine(Integer.toString(rows + 1), LIMIT);
      try (Fault _ = cluster.crash(3)) {
        Duration counted = expect(node(1).within(limit), "SELECT count(*) FROM orphaned", 1);
        Duration written =
            execute(
                node(2).within(limit),
                "INSERT INTO orphaned SELECT g, 2 FROM generate_series(1, " + rows + ", 100) g");
        report.say(
            "Among %d intents of a killed gateway, a count takes %d ms and an insert %d ms."
                .formatted(rows, counted.toMillis(), written.toMillis()));
        expect(
            node(1), "SELECT count(*), sum(n) FROM orphaned", (rows / 100 + 1) + "|" + rows / 50);
      }
    }
  }

  @Test
  @Order(9)
  @Tag("long")
  void aNodeCatchesUpOnLargeRows() throws Exception {
    int rows = sized(400, 6000);
    long bytes = rows * 100_000L;
    execute(node(1), "CREATE TABLE packed (id int PRIMARY KEY, t text)");
    try (Fault _ = cluster.crash(3)) {
      for (int first = 1; first <= rows; first += 100) {
        execute(
            node(1),
            "INSERT INTO packed SELECT g, repeat(md5(g::text), 3125) FROM generate_series(%d, %d) g"
                .formatted(first, first + 99));
      }
      expect(node(1), "SELECT pg_total_relation_size('packed') >= " + bytes, "t");
    }
    // With node 2 gone, a write to a range commits only once node 3 has caught up on it.
    try (Fault _ = cluster.crash(2)) {
      await("node 3 has caught up", LIMIT)
          .pollInterval(ofSeconds(1))
          .untilAsserted(() -> node(3).ask("UPDATE packed SET t = t WHERE id % 50 = 0"));
      expect(node(3), "SELECT sum(length(t)) FROM packed", bytes);
    }
  }

  @Test
  @Order(10)
  void aNodeWithoutAQuorumSaysSo() throws Exception {
    awaitPage(1, "/health", "\"ok\"");
    cluster.kill(2);
    cluster.kill(3);
    try (Fault _ = () -> cluster.start(List.of(2, 3))) {
      awaitPage(1, "/health", " 503 .*no quorum");
      awaitPage(1, "/health/live", " 200 ");
      awaitPage(1, "/api/overview", "cannot serve SQL[^\"]*no quorum");
      // Until the catalog lease has lapsed, a statement waits some seconds for the oracle instead.
      Client hasty = node(1).within(ofSeconds(5));
      String query = "SET statement_timeout = 200; SELECT count(*) FROM pg_class";
      await("a statement times out", ofSeconds(40))
          .pollInterval(ofMillis(300))
          .untilAsserted(() -> assertThat(hasty.script(query).err()).contains("57014"));
    }
    awaitPage(1, "/health", " 200 .*\"ok\"");
    assertThat(cluster.log(1)).contains("lost peer");
  }

  @Test
  @Order(11)
  @Tag("long")
  @EnabledIfSystemProperty(named = "massif.scale.full", matches = "true")
  void sumsAgreeAfterACrashAndAfterDumpAndRestore() throws Exception {
    new Endurance(cluster, report).run();
  }

  private static int sized(int small, int full) {
    return IS_FULL ? full : small;
  }

  private static Client node(int node) {
    return cluster.client(node).within(LIMIT);
  }

  private static Duration execute(Client client, String statements) throws Exception {
    return expect(client, statements, "");
  }

  /// Fails unless psql prints this answer and nothing else. Returns how long that took.
  private static Duration expect(Client client, String statements, Object answer) throws Exception {
    Instant begun = Instant.now();
    Program.Result result = client.script(statements);
    assertThat(result.succeeded() + result.err())
        .as("%.100s", statements)
        .isEqualTo(answer.toString());
    return Duration.between(begun, Instant.now());
  }

  private static void awaitPage(int node, String path, String pattern) {
    await(path + " of node " + node, ofSeconds(40))
        .pollInterval(ofMillis(300))
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> assertThat(cluster.get(node, path)).containsPattern("(?s)" + pattern));
  }

  private static String numbers(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).collect(joining(","));
  }
}
