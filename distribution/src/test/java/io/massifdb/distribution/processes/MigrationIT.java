package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.version.EarlierRelease;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Ports;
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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Processes of 0.1.0, whose launcher `massif.older` names, migrate to this build.
@Tag("long")
@Tag("upgrade")
@EnabledIfSystemProperty(named = "massif.older", matches = ".+")
class MigrationIT {
  private static final String OLDER = System.getProperty("massif.older");
  private static final int OLDER_FORMAT = 6;
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String CREATE_ROW = "CREATE TABLE t AS SELECT 42 AS n";
  private static final String REQUIRE_ROW = "INSERT INTO t SELECT 1 / count(*) FROM t WHERE n = 42";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @AutoClose private Cluster cluster;
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicInteger numbers = new AtomicInteger();
  private volatile boolean done;

  @Test
  void oneNodeGoesBackAndAKilledClusterKeepsAllAcknowledgedRows() throws Exception {
    foundByOlder();
    cluster.query(1, "CREATE TABLE pairs (n int PRIMARY KEY, note text UNIQUE)");
    cluster.query(1, "ALTER TABLE pairs SPLIT AT VALUES (0)");
    cluster.query(1, "CREATE TABLE saved AS SELECT generate_series(1, 100) AS n");
    String backups = "'" + directory.resolve("backups") + "'";
    cluster.query(1, "BACKUP DATABASE massif INTO " + backups);
    try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        Stream.of(1, 1, 2, 2, 3, 3).forEach(node -> writers.execute(() -> writePairs(node)));
        awaitWrites();
        restartOneNodeByMistake();
        Cluster.FOUNDERS.forEach(cluster::kill);
      } finally {
        done = true;
      }
    }

    cluster.useLauncher(null);
    cluster.start(List.of(1, 2));
    assertPairs(1);
    cluster.useLauncher(OLDER);
    cluster.launch(3);
    String told =
        "active version is " + StoreFormat.LEAST_WRITTEN + ": upgrade it to the release of node";
    awaitLog(3, told);
    awaitLog(1, told);
    cluster.kill(3);
    cluster.useLauncher(null);
    cluster.start(List.of(3));
    assertThat(cluster.format(3)).isEqualTo(StoreFormat.LEAST_WRITTEN);
    assertThat(cluster.admin(3, "finalize").succeeded())
        .startsWith("format version " + StoreFormat.CURRENT + " is active");

    cluster.stop(List.of(1));
    assertPairs(3);
    cluster.query(
        3, "RESTORE DATABASE massif FROM LATEST IN " + backups + " WITH new_db_name = 'old'");
    assertThat(cluster.client(3).with("PGDATABASE", "old").ask("SELECT sum(n) FROM saved"))
        .isEqualTo("5050");
    cluster.useLauncher(OLDER);
    cluster.launch(1);
    assertThat(cluster.awaitEnd(1).failed(1)).contains("this build reads versions up to 6");
  }

  private void restartOneNodeByMistake() throws Exception {
    assertFirstNodeWaits(OLDER_FORMAT);
    awaitWrites();
    cluster.stop(List.of(1));
    cluster.useLauncher(OLDER);
    cluster.start(List.of(1));
    // Without node 2, each write needs the node that went back.
    cluster.kill(2);
    awaitWrites();
    cluster.start(List.of(2));
    awaitWrites();
  }

  private void assertFirstNodeWaits(int format) throws Exception {
    cluster.stop(List.of(1));
    cluster.useLauncher(null);
    cluster.launch(1);
    String reason = "an earlier release still runs on nodes 2, 3. " + EarlierRelease.STOP_ALL;
    awaitLog(1, reason);
    awaitLog(2, "node 1 can go back to its earlier release");
    assertThat(cluster.get(1, "/health")).contains(" 503 ", reason);
    assertThat(cluster.status(1, "/health/live")).isEqualTo(200);
    assertThat(cluster.client(1).psql("SELECT 1").failed(2)).contains(reason);
    assertThat(cluster.admin(1, "status").failed(1)).contains(reason);
    for (int node : Cluster.FOUNDERS) {
      assertThat(cluster.format(node)).isEqualTo(format);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "massif.previous", matches = ".+")
  void nodesWaitUntilThePreviousReleaseHasFinalized() throws Exception {
    foundByOlder();
    cluster.query(1, "CREATE TABLE t AS SELECT 42 AS n");
    cluster.terminate(1, 2, 3);
    cluster.useLauncher(System.getProperty("massif.previous"));
    cluster.start(Cluster.FOUNDERS);

    assertFirstNodeWaits(StoreFormat.LEAST_WRITTEN - 1);
    cluster.launch(4);
    awaitLog(4, "must migrate first");
    assertThat(cluster.data(4).resolve("identity")).doesNotExist();

    assertThat(cluster.admin(2, "finalize").succeeded())
        .startsWith("format version " + StoreFormat.LEAST_WRITTEN + " is active");
    for (int node : List.of(1, 4)) {
      cluster.awaitReady(node);
      assertThat(cluster.query(node, "UPDATE t SET n = n RETURNING n")).isEqualTo("42");
    }
  }

  @Test
  void theDemoMigratesAndFinalizesWhenItOpens() throws Exception {
    Path folder = directory.resolve("demo");
    inDemo(OLDER, folder, CREATE_ROW);
    inDemo(Program.MASSIF, folder, REQUIRE_ROW);
    assertFinalized(folder);
  }

  @Test
  void theEmbeddedModeMigratesAndFinalizesWhenItOpens() throws Exception {
    Path folder = directory.resolve("embedded");
    String url = "jdbc:massif:embedded:file:" + folder + "?nodes=3";
    Program.run(directory, Map.of(), OLDER, "sql", "--url", url, "-e", CREATE_ROW).succeeded();
    execute(url, REQUIRE_ROW);
    assertFinalized(folder);
  }

  private static void assertFinalized(Path folder) {
    assertThat(folder.resolve("node1/format")).hasContent(Integer.toString(StoreFormat.CURRENT));
  }

  private void inDemo(String launcher, Path folder, String sql) throws Exception {
    int port = Ports.reserve(6);
    List<String> command =
        new ArrayList<>(List.of(launcher, "demo", "--no-shell", "--data", "" + folder));
    command.addAll(List.of("--sql-port", "" + port, "--http-port", "" + (port + 3)));
    try (Program demo = new Program(directory, Map.of(), command)) {
      demo.awaitLine("ready", PATIENCE);
      execute(url(port), sql);
    }
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String url(int port) {
    return "jdbc:postgresql://%s:%d/massif?user=massif&socketTimeout=20"
        .formatted(Cluster.HOST, port);
  }

  private void foundByOlder() throws Exception {
    cluster = new Cluster(directory, Map.of(), "--insecure");
    cluster.useLauncher(OLDER);
    cluster.foundThrough(OLDER);
  }

  /// Each transaction writes to two ranges, so a kill leaves intents and staged commits.
  private void writePairs(int node) {
    while (!done) {
      try (Connection connection = DriverManager.getConnection(url(cluster.sqlPort(node)));
          Statement statement = connection.createStatement()) {
        while (!done) {
          int n = numbers.incrementAndGet();
          statement.execute("INSERT INTO pairs VALUES (%1$d, %1$d), (-%1$d, -%1$d)".formatted(n));
          acknowledged.add(n);
        }
      } catch (SQLException _) {
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      }
    }
  }

  private void awaitWrites() throws Exception {
    int wanted = acknowledged.size() + 100;
    cluster.await("writes are acknowledged", PATIENCE, () -> acknowledged.size() >= wanted);
  }

  private void assertPairs(int node) throws Exception {
    Set<String> rows = Set.copyOf(cluster.client(node).ask("SELECT n FROM pairs").lines().toList());
    assertThat(acknowledged).allMatch(n -> rows.contains("" + n));
    assertThat(rows).allMatch(n -> rows.contains("" + -Integer.parseInt(n)));
    assertThat(cluster.client(node).ask("CHECK TABLE pairs")).isEmpty();
  }

  private void awaitLog(int node, String text) throws Exception {
    cluster.await(
        "node " + node + " logs: " + text, PATIENCE, () -> cluster.log(node).contains(text));
  }
}
