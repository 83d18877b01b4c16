package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.node.Node;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.function.Executable;

/// Three nodes in this process, numbered from 1, that can be stopped and started.
final class ThreeNodes implements AutoCloseable {
  private final Path directory;
  private final List<String> addresses;
  private final Map<Integer, NodeProcess> processes = new TreeMap<>();

  ThreeNodes(Path directory) throws IOException {
    this.addresses = FreePorts.addresses(9);
    this.directory = directory;
    for (int node = 1; node <= 3; node++) {
      launch(node);
    }
    process(1).initialise("");
    processes.values().forEach(process -> process.ready().join());
  }

  /// Node 3 has another retention by its flag.
  NodeProcess launch(int node) {
    NodeProcess process =
        NodeProcess.start(
            new NodeConfiguration(
                data(node),
                sql(node),
                rpc(node),
                addresses.get(5 + node),
                addresses.subList(0, 3),
                /* trust= */ true,
                null,
                NodeConfiguration.RANGE_SPLIT_BYTES,
                node == 3 ? Duration.ofHours(7) : NodeConfiguration.GC_TTL,
                NodeConfiguration.DEAD_AFTER,
                LeaseSettings.DEFAULT,
                /* acceptsClock= */ true,
                ProcessMemory.ofThisProcess().sharedWithApplication(3),
                LoginSettings.DEFAULT,
                AuditSettings.DEFAULT));
    processes.put(node, process);
    return process;
  }

  NodeProcess process(int node) {
    return processes.get(node);
  }

  Node node(int node) {
    return Objects.requireNonNull(process(node).node());
  }

  Path data(int node) {
    return directory.resolve("node" + node);
  }

  String rpc(int node) {
    return addresses.get(node - 1);
  }

  String sql(int node) {
    return addresses.get(2 + node);
  }

  Connection plain(int node) throws SQLException {
    return DriverManager.getConnection("jdbc:postgresql://" + sql(node) + "/massif?user=massif");
  }

  /// Our driver, which tries the nodes in the order of their numbers.
  String url() {
    return "jdbc:massif://%s,%s,%s/massif?massif.loadBalance=false&massif.hostDownSeconds=0"
        .formatted(sql(1), sql(2), sql(3));
  }

  /// Status and body of `/health`.
  String health(int node) throws IOException {
    HttpURLConnection http =
        (HttpURLConnection)
            URI.create("http://" + addresses.get(5 + node) + "/health").toURL().openConnection();
    int status = http.getResponseCode();
    try (InputStream body = status == 200 ? http.getInputStream() : http.getErrorStream()) {
      return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      http.disconnect();
    }
  }

  long leases(int node) {
    return node(node).store().replicas().stream().filter(ReplicaStatus::isLeaseholder).count();
  }

  static String ask(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  static void assertFails(String state, Executable call) {
    assertThatThrownBy(call::execute)
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
  }

  /// Repeats assertions until they hold.
  static void eventually(Executable assertions) throws Throwable {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (true) {
      try {
        assertions.execute();
        return;
      } catch (AssertionError e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(20);
      }
    }
  }

  @Override
  public void close() {
    processes.values().parallelStream().forEach(NodeProcess::close);
  }
}
