package io.massifdb.server;

import static io.massifdb.server.ThreeNodes.ask;
import static io.massifdb.server.ThreeNodes.eventually;
import static io.massifdb.server.ThreeNodes.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.rpc.AddressBook;
import io.massifdb.expression.zone.ZoneDatabase;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes on sockets are restarted at other RPC, SQL and HTTP addresses.
@Tag("slow")
class NewAddressesTest {
  private final List<NodeProcess> nodes = new ArrayList<>();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    nodes.parallelStream().forEach(NodeProcess::close);
    nodes.clear();
  }

  @Test
  void aClusterStartsAgainWhereverItsNodesAre() throws Throwable {
    // With fixed routes, nodes number no descriptors, and so leave what the last release leaves.
    List<String> old = FreePorts.addresses(3);
    for (int i = 0; i < 3; i++) {
      nodes.add(
          launch("node" + i, old.get(i), old, node -> Optional.of(old.get(node.value() - 1))));
    }
    nodes.getFirst().initialise("");
    awaitReady();
    try (Connection connection = connect(0)) {
      run(connection, "CREATE TABLE starts (n serial)");
    }

    List<String> fresh = FreePorts.addresses(3);
    restart(fresh, List.of(fresh.getFirst().replace("127.0.0.1", "localhost")), 1);
    Path copy = Files.createDirectory(directory.resolve("copy"));
    for (String file : List.of("identity", "format", "cluster", "addresses")) {
      Files.copy(directory.resolve("node1").resolve(file), copy.resolve(file));
    }
    assertCopyIsRefused(old.get(1), "node 2 of this cluster already runs at " + fresh.get(1));

    restart(List.of(fresh.get(1), fresh.get(2), fresh.get(0)), old, 2);
    assertCopyIsRefused(old.get(1), "copy");
    try (Connection connection = connect(2)) {
      assertThat(
              ask(
                  connection,
                  "SELECT string_agg(DISTINCT time_zone_version || ' ' || time_zone_fingerprint,"
                      + " ',') FROM massif_internal.massif_nodes WHERE icu_version IS NOT NULL"))
          .isEqualTo(ZoneDatabase.version() + " " + ZoneDatabase.fingerprint());
    }
  }

  private void assertCopyIsRefused(String address, String reason) {
    try (NodeProcess copy = launch("copy", address, List.of(), null)) {
      assertThat(copy.ready())
          .failsWithin(Duration.ofSeconds(60))
          .withThrowableThat()
          .withMessageContaining(reason);
    }
  }

  private void restart(List<String> rpc, List<String> join, int count) throws Throwable {
    stop();
    for (int i = 0; i < 3; i++) {
      nodes.add(launch("node" + i, rpc.get(i), join, null));
    }
    awaitReady();
    try (Connection connection = connect(0)) {
      run(connection, "INSERT INTO starts DEFAULT VALUES");
    }
    String addresses =
        nodes.stream()
            .map(it -> String.join(" ", it.rpcAddress(), it.sqlAddress(), it.httpAddress(), "up"))
            .collect(Collectors.joining(","));
    String discovered =
        IntStream.range(0, 3)
            .mapToObj(it -> (it + 1) + "," + nodes.get(it).sqlAddress() + ",up,")
            .collect(Collectors.joining(";"));
    for (int i = 0; i < 3; i++) {
      NodeProcess node = nodes.get(i);
      assertThat(node.nodeId()).isEqualTo(new NodeId(i + 1));
      try (Connection connection = connect(i)) {
        assertThat(ask(connection, "SELECT count(*) FROM starts")).isEqualTo(String.valueOf(count));
        eventually(() -> {
          assertThat(
                  ask(
                      connection,
                      "SELECT string_agg(concat_ws(' ', rpc_address, sql_address, http_address,"
                          + " status), ',' ORDER BY node_id) FROM massif_internal.massif_nodes"))
              .isEqualTo(addresses);
          assertThat(node.node().directory().text()).isEqualTo(discovered);
        });
      }
    }
  }

  private void awaitReady() throws Exception {
    for (NodeProcess node : nodes) {
      node.ready().get(60, TimeUnit.SECONDS);
    }
  }

  private Connection connect(int node) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://" + nodes.get(node).sqlAddress() + "/massif?user=massif");
  }

  private NodeProcess launch(
      String name, String rpc, List<String> join, @Nullable AddressBook routes) {
    return NodeProcess.start(
        new NodeConfiguration(
            directory.resolve(name),
            "127.0.0.1:0",
            rpc,
            "127.0.0.1:0",
            join,
            /* trust= */ true,
            null,
            NodeConfiguration.RANGE_SPLIT_BYTES,
            NodeConfiguration.GC_TTL,
            NodeConfiguration.DEAD_AFTER,
            LeaseSettings.DEFAULT,
            /* acceptsClock= */ true,
            ProcessMemory.ofThisProcess().sharedWithApplication(3),
            LoginSettings.DEFAULT,
            AuditSettings.DEFAULT),
        routes);
  }
}
