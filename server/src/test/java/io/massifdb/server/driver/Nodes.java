package io.massifdb.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Locality;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.configuration.Advertised;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.configuration.TelemetrySettings;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.archive.DirectoryRules;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.function.Executable;

/// A cluster in this process. Node `n` is in zone `zn`, and advertises a [Relay] in front of its
/// SQL port.
final class Nodes implements AutoCloseable {
  private final Path directory;
  private final List<String> free;
  private final List<String> join;
  private final Map<Integer, NodeProcess> processes = new TreeMap<>();
  private final Map<Integer, Relay> advertised = new TreeMap<>();
  private final List<Relay> relays = new ArrayList<>();

  Nodes(Path directory, int count) throws IOException {
    this.directory = directory;
    this.free = FreePorts.addresses(8);
    this.join = free.subList(0, count);
    for (int node = 1; node <= count; node++) {
      launch(node);
    }
    process(1).initialise("");
    processes.forEach((node, process) -> assertThat(process.nodeId().value()).isEqualTo(node));
  }

  private void launch(int node) throws IOException {
    if (!advertised.containsKey(node)) {
      advertised.put(node, relayTo(node));
    }
    advertised(node).leadTo(listening(node));
    processes.put(
        node,
        NodeProcess.start(
            new NodeConfiguration(
                directory.resolve("node" + node),
                listening(node),
                free.get(node - 1),
                "127.0.0.1:0",
                join,
                /* trust= */ true,
                null,
                NodeConfiguration.RANGE_SPLIT_BYTES,
                NodeConfiguration.GC_TTL,
                NodeConfiguration.DEAD_AFTER,
                LeaseSettings.DEFAULT,
                /* acceptsClock= */ true,
                ProcessMemory.ofThisProcess().sharedWithApplication(4),
                LoginSettings.DEFAULT,
                AuditSettings.DEFAULT,
                new Advertised(advertised(node).address(), "", "", new Locality("", "z" + node)),
                TelemetrySettings.OFF,
                DirectoryRules.ANYWHERE)));
  }

  /// Restarts a node, or joins the fourth.
  void start(int node) throws IOException {
    launch(node);
    process(node).ready().join();
  }

  /// Its clients hear nothing of it but the end of their connections.
  void kill(int node, Relay... fronts) throws IOException {
    advertised(node).leadTo(Relay.NOWHERE);
    for (Relay front : fronts) {
      front.leadTo(Relay.NOWHERE);
    }
    process(node).close();
  }

  NodeProcess process(int node) {
    return processes.get(node);
  }

  String listening(int node) {
    return free.get(3 + node);
  }

  Relay advertised(int node) {
    return advertised.get(node);
  }

  /// A new address of the node, of which the driver remembers nothing.
  Relay relayTo(int node) throws IOException {
    Relay relay = new Relay(listening(node));
    relays.add(relay);
    return relay;
  }

  /// The URL of exactly this node.
  String pinned(int node) {
    return "jdbc:massif://" + listening(node) + "/massif?massif.discover=false";
  }

  static int nodeOf(Connection connection) throws SQLException {
    return Integer.parseInt(
        ask(connection, "SELECT node_id FROM massif_internal.massif_nodes WHERE is_current"));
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

  /// Repeats assertions until they hold.
  static void eventually(Executable assertions) throws Throwable {
    long deadline = System.nanoTime() + 60_000_000_000L;
    while (true) {
      try {
        assertions.execute();
        return;
      } catch (AssertionError e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(50);
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (Relay relay : relays) {
      relay.close();
    }
    processes.values().parallelStream().forEach(NodeProcess::close);
  }
}
