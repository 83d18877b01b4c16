package io.massifdb.server;

import static io.massifdb.server.Sql.ask;
import static io.massifdb.server.Sql.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.zone.ZoneDatabase;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.process.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes on sockets are restarted at other RPC, SQL and HTTP addresses.
@Tag("slow")
class NewAddressesTest {
  private TestNodes nodes;
  @TempDir private Path directory;

  @AfterEach
  void stop() throws IOException {
    nodes.close();
  }

  @Test
  void aClusterStartsAgainWhereverItsNodesAre() throws Throwable {
    // With fixed routes, nodes number no descriptors, and so leave what the last release leaves.
    nodes = new TestNodes(directory, 3);
    List<String> old = nodes.rpcOfFounders();
    for (int node = 1; node <= 3; node++) {
      nodes.options(node).routes = other -> Optional.of(old.get(other.value() - 1));
    }
    nodes.found();
    try (Connection connection = nodes.connect(1)) {
      run(connection, "CREATE TABLE starts (n serial)");
    }

    List<String> fresh = FreePorts.addresses(3);
    restart(fresh, List.of(fresh.getFirst().replace("127.0.0.1", "localhost")), 1);
    Path copy = Files.createDirectory(directory.resolve("copy"));
    for (String file : List.of("identity", "format", "cluster", "addresses")) {
      Files.copy(directory.resolve("node2").resolve(file), copy.resolve(file));
    }
    assertCopyIsRefused(old.get(1), "node 2 of this cluster already runs at " + fresh.get(1));

    restart(List.of(fresh.get(1), fresh.get(2), fresh.get(0)), old, 2);
    assertCopyIsRefused(old.get(1), "copy");
    try (Connection connection = nodes.connect(3)) {
      assertThat(
              ask(
                  connection,
                  "SELECT string_agg(DISTINCT time_zone_version || ' ' || time_zone_fingerprint,"
                      + " ',') FROM massif_internal.massif_nodes WHERE icu_version IS NOT NULL"))
          .isEqualTo(ZoneDatabase.version() + " " + ZoneDatabase.fingerprint());
    }
  }

  private void assertCopyIsRefused(String address, String reason) {
    TestNodes.Options options = nodes.options(4);
    options.data = directory.resolve("copy");
    options.rpc = address;
    options.join = List.of();
    try (NodeProcess copy = NodeProcess.start(nodes.configuration(4))) {
      assertThat(copy.ready())
          .failsWithin(Duration.ofSeconds(60))
          .withThrowableThat()
          .withMessageContaining(reason);
    }
  }

  private void restart(List<String> rpc, List<String> join, int count) throws Throwable {
    nodes.close();
    nodes = new TestNodes(directory, 3);
    for (int node = 1; node <= 3; node++) {
      nodes.options(node).rpc = rpc.get(node - 1);
      nodes.options(node).join = join;
    }
    nodes.launchFounders().awaitReady();
    try (Connection connection = nodes.connect(1)) {
      run(connection, "INSERT INTO starts DEFAULT VALUES");
    }
    String addresses =
        IntStream.rangeClosed(1, 3)
            .mapToObj(nodes::process)
            .map(it -> String.join(" ", it.rpcAddress(), it.sqlAddress(), it.httpAddress(), "up"))
            .collect(Collectors.joining(","));
    String discovered =
        IntStream.rangeClosed(1, 3)
            .mapToObj(it -> it + "," + nodes.sql(it) + ",up,")
            .collect(Collectors.joining(";"));
    for (int i = 1; i <= 3; i++) {
      NodeProcess node = nodes.process(i);
      try (Connection connection = nodes.connect(i)) {
        assertThat(ask(connection, "SELECT count(*) FROM starts")).isEqualTo(String.valueOf(count));
        eventually(
            Duration.ofSeconds(30),
            () -> {
              assertThat(
                      ask(
                          connection,
                          "SELECT string_agg(concat_ws(' ', rpc_address, sql_address, http_address,"
                              + " status), ',' ORDER BY node_id) FROM"
                              + " massif_internal.massif_nodes"))
                  .isEqualTo(addresses);
              assertThat(node.node().directory().text()).isEqualTo(discovered);
            });
      }
    }
  }
}
