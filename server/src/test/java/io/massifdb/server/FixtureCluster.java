package io.massifdb.server;

import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.security.encryption.KeySource;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// The three nodes of an unpacked fixture, in this process and on free ports.
final class FixtureCluster implements AutoCloseable {
  static final int NODES = 3;

  private final Map<Integer, NodeProcess> nodes = new TreeMap<>();

  private final List<String> rpc;
  private final Path directory;

  private FixtureCluster(Path directory) throws IOException {
    this.rpc = FreePorts.addresses(NODES);
    this.directory = directory;
  }

  static void unpack(Path archive, Path directory) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path target = directory.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(target);
        } else {
          Files.copy(zip, target);
        }
      }
    }
  }

  static FixtureCluster start(Path directory) throws Exception {
    FixtureCluster cluster = stopped(directory);
    try {
      for (int i = 0; i < NODES; i++) {
        var _ = cluster.launch(i);
      }
      for (NodeProcess node : cluster.nodes.values()) {
        node.ready().get(90, TimeUnit.SECONDS);
      }
      return cluster;
    } catch (Exception e) {
      cluster.close();
      throw e;
    }
  }

  static FixtureCluster stopped(Path directory) throws IOException {
    return new FixtureCluster(directory);
  }

  /// Starts a node that does not run, without waiting for it.
  NodeProcess launch(int index) throws IOException {
    nodes.put(
        index,
        NodeProcess.start(
            configuration(directory, index, rpc), node -> Optional.of(rpc.get(node.value() - 1))));
    return node(index);
  }

  /// Starts a node that does not run, and waits until it is ready.
  NodeProcess restart(int index) throws Exception {
    launch(index).ready().get(90, TimeUnit.SECONDS);
    return node(index);
  }

  /// However old the fixture is, the oracle accepts the date and its old versions are kept.
  static NodeConfiguration configuration(Path directory, int node, List<String> rpc)
      throws IOException {
    Instant written = Instant.parse(Files.readString(directory.resolve("written-at")).strip());
    Duration gcTtl = Duration.between(written, Instant.now()).abs().plusDays(1);
    Path key = directory.resolve("node" + (node + 1) + ".key");
    return new NodeConfiguration(
            directory.resolve("node" + (node + 1)),
            "127.0.0.1:0",
            rpc.get(node),
            "127.0.0.1:0",
            rpc,
            /* trust= */ true,
            null,
            NodeConfiguration.RANGE_SPLIT_BYTES,
            gcTtl,
            NodeConfiguration.DEAD_AFTER,
            LeaseSettings.DEFAULT,
            /* acceptsClock= */ true,
            ProcessMemory.ofThisProcess().sharedWithApplication(NODES),
            LoginSettings.DEFAULT,
            AuditSettings.DEFAULT)
        .withStoreKey(Files.exists(key) ? KeySource.file(key) : null);
  }

  NodeProcess node(int index) {
    return nodes.get(index);
  }

  /// A session whose values come as the text that psql shows.
  Connection connect(int node, String database) throws SQLException {
    Connection connection =
        DriverManager.getConnection(
            "jdbc:postgresql://%s/%s?preferQueryMode=simple&socketTimeout=90"
                .formatted(nodes.get(node).sqlAddress(), database),
            "massif",
            "");
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET TIME ZONE 'UTC'");
    }
    return connection;
  }

  @Override
  public void close() {
    List.copyOf(nodes.values()).parallelStream().forEach(NodeProcess::close);
  }
}
