package io.massifdb.server;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.assertFails;
import static io.massifdb.server.Sql.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.node.KnownSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Drains, restarts and cluster settings, on one cluster.
@Timeout(90)
@Tag("slow")
class MaintenanceTest {
  private static final String NODE =
      "SELECT node_id FROM massif_internal.massif_nodes WHERE is_current";
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static TestNodes nodes;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    nodes = new TestNodes(directory, 3);
    nodes.options(3).gcTtl = Duration.ofHours(7);
    nodes.found();
    try (Connection session = nodes.connect(1)) {
      run(session, "CREATE TABLE t (id int PRIMARY KEY, what text)");
    }
  }

  @AfterEach
  void serveAgain() throws SQLException {
    assertThat(Main.run("node", "drain", "1", "--undo", "--rpc", nodes.rpc(1))).isZero();
    try (Connection session = nodes.connect(1)) {
      run(session, "DELETE FROM t; RESET CLUSTER SETTING drain.timeout");
    }
  }

  @AfterAll
  static void stop() throws IOException {
    nodes.close();
  }

  /// Returns the status and the body of `/health`.
  private static String health(int node) throws IOException {
    URI uri = URI.create("http://" + nodes.process(node).httpAddress() + "/health");
    HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
    int status = http.getResponseCode();
    try (InputStream body = status == 200 ? http.getInputStream() : http.getErrorStream()) {
      return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      http.disconnect();
    }
  }

  private static long leases(int node) {
    return nodes.node(node).store().replicas().stream()
        .filter(ReplicaStatus::isLeaseholder)
        .count();
  }

  private static CompletableFuture<Integer> drainFirst() {
    return CompletableFuture.supplyAsync(
        () -> Main.run("node", "drain", "1", "--rpc", nodes.rpc(2)),
        task -> new Thread(task).start());
  }

  /// A connection of our driver at node 1; it avoids that node for a moment after a drain.
  private static Connection atFirst(String properties) {
    // The driver tries the nodes in the order of their numbers.
    String url =
        "jdbc:massif://%s,%s,%s/massif?massif.loadBalance=false&massif.hostDownSeconds=0"
            .formatted(nodes.sql(1), nodes.sql(2), nodes.sql(3));
    List<Connection> found = new ArrayList<>();
    eventually(
        PATIENCE,
        () -> {
          Connection connection = DriverManager.getConnection(url + properties);
          String node = ask(connection, NODE);
          if (node.equals("1")) {
            found.add(connection);
          } else {
            connection.close();
          }
          assertThat(node).isEqualTo("1");
        });
    return found.getFirst();
  }

  @Test
  void aDrainLetsATransactionFinishAndEndsIdleSessions() throws Throwable {
    try (Connection idle = nodes.connect(1);
        Connection busy = nodes.connect(1);
        Connection other = nodes.connect(2)) {
      run(other, "SET CLUSTER SETTING drain.timeout = '1m'");
      eventually(
          PATIENCE,
          () ->
              assertThat(nodes.node(1).moveLease(RangeId.SYSTEM.value(), new NodeId(1)))
                  .isInstanceOf(ClusterReply.Done.class));
      busy.setAutoCommit(false);
      run(busy, "INSERT INTO t VALUES (1, 'before')");
      CompletableFuture<Integer> drain = drainFirst();

      eventually(PATIENCE, () -> assertThat(health(1)).startsWith("503").contains("draining"));
      eventually(PATIENCE, () -> assertFails("57P03", () -> nodes.connect(1).close()));
      assertFails("57P01", () -> ask(idle, "SELECT 1"));
      eventually(PATIENCE, () -> assertThat(leases(1)).isZero());
      assertThat(ask(other, "SELECT status FROM massif_internal.massif_nodes WHERE node_id = 1"))
          .isEqualTo("draining");
      assertThat(drain).isNotDone();
      run(busy, "INSERT INTO t VALUES (2, 'during')");
      busy.commit();

      assertThat(drain.join()).isZero();
      assertFails("57P01", () -> ask(busy, "SELECT 1"));
      assertThat(ask(other, "SELECT count(*) FROM t")).isEqualTo("2");
      assertThat(Main.run("node", "drain", "1", "--undo", "--rpc", nodes.rpc(3))).isZero();
      assertThat(health(1)).startsWith("200");
    }
  }

  @Test
  void theLimitEndsWhatIsStillOpen() throws Throwable {
    try (Connection open = nodes.connect(1);
        Connection running = nodes.connect(1);
        Connection other = nodes.connect(2)) {
      run(other, "SET CLUSTER SETTING drain.timeout = 0");
      run(open, "BEGIN; INSERT INTO t VALUES (1, 'never committed')");
      CompletableFuture<Void> sleeper =
          CompletableFuture.runAsync(
              () -> assertFails("57P01", () -> run(running, "SELECT pg_sleep(80)")),
              task -> new Thread(task).start());
      eventually(
          PATIENCE,
          () ->
              assertThat(
                      ask(
                          other,
                          "SELECT count(*) FROM pg_stat_activity WHERE query = 'SELECT"
                              + " pg_sleep(80)'"))
                  .isEqualTo("1"));

      assertThat(drainFirst().join()).isZero();
      sleeper.join();
      assertFails("57P01", () -> run(open, "COMMIT"));
      assertThat(ask(other, "SELECT count(*) FROM t")).isEqualTo("0");
    }
  }

  @Test
  void theDriverTakesStatementsBatchesAndSettingsAlong() throws Throwable {
    try (Connection single = atFirst("");
        Connection batch = atFirst("");
        Connection block = atFirst("");
        PreparedStatement one =
            single.prepareStatement("INSERT INTO t VALUES (?, current_setting('app.tag'))");
        PreparedStatement many = batch.prepareStatement("INSERT INTO t VALUES (?, 'batch')");
        PreparedStatement inBlock = block.prepareStatement("INSERT INTO t VALUES (?, 'block')")) {
      run(single, "SET app.tag = 'kept'");
      block.setAutoCommit(false);
      one.setInt(1, 1);
      for (int id = 2; id <= 3; id++) {
        many.setInt(1, id);
        many.addBatch();
        inBlock.setInt(1, 10 + id);
        inBlock.addBatch();
      }
      assertThat(drainFirst().join()).isZero();

      assertThat(one.executeUpdate()).isEqualTo(1);
      assertThat(many.executeBatch()).hasSize(2);
      assertThat(inBlock.executeBatch()).hasSize(2);
      block.commit();
      assertThat(ask(single, "SELECT string_agg(id || what, ' ' ORDER BY id) FROM t"))
          .isEqualTo("1kept 2batch 3batch 12block 13block");
    }
  }

  /// Without discovery the driver never hears of the drain, so the node ends a busy session.
  @Test
  void aWriteThatMeetsTheEndOfItsSessionRunsOnce() throws Throwable {
    try (Connection session = atFirst("&massif.discover=false");
        PreparedStatement insert = session.prepareStatement("INSERT INTO t VALUES (?, 'racing')")) {
      CompletableFuture<Integer> drain = drainFirst();
      int rows = 0;
      do {
        insert.setInt(1, ++rows);
        insert.executeUpdate();
      } while (!drain.isDone());

      assertThat(drain.join()).isZero();
      assertThat(ask(session, NODE)).isNotEqualTo("1");
      assertThat(ask(session, "SELECT count(*) FROM t")).isEqualTo(Integer.toString(rows));
    }
  }

  @Test
  void aRestartedNodeWaitsForAMajorityAndThenHasSettingsAndRows() throws Throwable {
    nodes.process(3).shutDown();
    try (Connection session = nodes.connect(1)) {
      run(session, "INSERT INTO t SELECT g, 'missed' FROM generate_series(1, 500) g");
      run(session, "SET CLUSTER SETTING drain.timeout = '1m'");
    }
    long missed = nodes.node(1).store().replicas().getLast().appliedIndex();
    assertThat(drainFirst().join()).as("node 1 is needed for a majority").isEqualTo(1);
    nodes.close();

    nodes.launch(3);
    eventually(
        PATIENCE,
        () ->
            assertThat(health(3))
                .startsWith("503")
                .contains("waits for a majority")
                .doesNotContain("initialis"));
    eventually(
        PATIENCE,
        () ->
            assertThatThrownBy(() -> nodes.connect(3).close())
                .hasMessageContaining("waits for a majority"));
    nodes.launch(1);
    nodes.launch(2);
    nodes.awaitReady();

    eventually(PATIENCE, () -> assertThat(health(3)).startsWith("200"));
    assertThat(nodes.node(3).store().replicas().getLast().appliedIndex())
        .isGreaterThanOrEqualTo(missed);
    try (Connection session = nodes.connect(3)) {
      assertThat(ask(session, "SHOW CLUSTER SETTING drain.timeout")).isEqualTo("1m");
    }
  }

  @Test
  void aSettingReachesAllNodesAndWinsOverAFlag() throws Throwable {
    String source =
        "SELECT value || ' ' || source FROM massif_internal.massif_cluster_settings WHERE variable"
            + " = 'gc.ttl'";
    try (Connection first = nodes.connect(1);
        Connection third = nodes.connect(3)) {
      assertThat(ask(first, source)).isEqualTo("4h default");
      assertThat(ask(third, source)).isEqualTo("7h flag");
      run(first, "SET CLUSTER SETTING gc.ttl TO '90 minutes'");
      assertThat(ask(first, source)).isEqualTo("1h30m cluster");
      eventually(PATIENCE, () -> assertThat(ask(third, source)).isEqualTo("1h30m cluster"));
      run(first, "SET CLUSTER SETTING gc.ttl = DEFAULT");
      eventually(PATIENCE, () -> assertThat(ask(third, source)).isEqualTo("7h flag"));
    }
    try (var files = Files.list(nodes.options(1).data.resolve("audit"))) {
      StringBuilder audit = new StringBuilder();
      for (Path file : files.toList()) {
        audit.append(Files.readString(file));
      }
      assertThat(audit.toString()).contains("SET CLUSTER SETTING gc.ttl TO", "90 minutes");
    }
  }

  @Test
  void aPlainSetOfAClusterSettingWarns() throws SQLException {
    try (Connection session = nodes.connect(2);
        var statement = session.createStatement()) {
      statement.execute("SET gc.ttl = '25h'");
      assertThat(statement.getWarnings().getMessage()).contains("use SET CLUSTER SETTING");
    }
  }

  @Test
  void theOnlyCopyOfARangeMayNotBeStopped() {
    try (EmbeddedCluster single = EmbeddedCluster.start(1, 0, 0, null)) {
      String rpc = single.nodes().getFirst().rpcAddress();
      assertThat(Main.run("node", "drain", "1", "--rpc", rpc)).isEqualTo(1);
    }
  }

  @Test
  void mistakesChangeNothing() throws SQLException {
    try (Connection session = nodes.connect(2)) {
      assertFails("42704", () -> run(session, "SET CLUSTER SETTING no.such = 1"));
      assertFails("42704", () -> run(session, "SHOW CLUSTER SETTING no.such"));
      assertFails("42704", () -> run(session, "RESET CLUSTER SETTING no.such"));
      assertFails("22023", () -> run(session, "SET CLUSTER SETTING gc.ttl = 'soon'"));
      assertFails("22023", () -> run(session, "SET CLUSTER SETTING range.split_size = '1kB'"));
      assertFails("22023", () -> run(session, "SET CLUSTER SETTING version = 4"));
      assertFails("42601", () -> run(session, "SET CLUSTER SETTING"));
      assertFails("25001", () -> run(session, "BEGIN; SET CLUSTER SETTING gc.ttl = '1h'"));
      run(session, "ROLLBACK");
      assertThat(nodes.node(2).storedSettings().list()).isEmpty();

      assertThat(ask(session, "SHOW ALL CLUSTER SETTINGS")).isNotEmpty();
      for (ClusterSetting<?> setting : KnownSettings.all()) {
        String shown = ask(session, "SHOW CLUSTER SETTING " + setting.name());
        assertThat(setting.normalise(shown)).isEqualTo(shown);
      }
      run(session, "CREATE ROLE clerk; SET ROLE clerk");
      assertThat(ask(session, "SELECT count(*) FROM massif_internal.massif_cluster_settings"))
          .isEqualTo("0");
    }
  }
}
