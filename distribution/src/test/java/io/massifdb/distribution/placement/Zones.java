package io.massifdb.distribution.placement;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Fault;
import io.massifdb.distribution.harness.Pgbench;
import io.massifdb.distribution.harness.Program;
import io.massifdb.distribution.harness.VirtualNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Six nodes in the zones a, b and c, with a slow line from each zone to the middle of the network.
/// Zone a has the nodes 1 and 2, and so on.
final class Zones implements AutoCloseable {
  static final List<String> NAMES = List.of("a", "b", "c");

  private final VirtualNetwork network;
  private final Cluster cluster;
  private final List<Pgbench> clients = new ArrayList<>();

  Zones(Path directory) throws Exception {
    Program.assumeInstalled("psql", "pgbench");
    this.network = new VirtualNetwork(directory, 6);
    // Six optimising compilers would take the processors of a small machine for minutes.
    this.cluster =
        new Cluster(
            directory,
            network,
            Program.javaOptions("-Xmx400m -XX:TieredStopAtLevel=1"),
            "--insecure",
            "--log-level=warn,cluster.allocator=info");
  }

  static List<Integer> nodesOf(String zone) {
    int first = 2 * NAMES.indexOf(zone) + 1;
    return List.of(first, first + 1);
  }

  /// Starts the nodes, and returns the measured round trip between two zones.
  ///
  /// @param usualDelayMillis a quarter of that round trip, unless `-Dmassif.zones.delay` is set
  Duration found(int usualDelayMillis, UnaryOperator<String> regionOfZone) throws Exception {
    int delayMillis = Integer.getInteger("massif.zones.delay", usualDelayMillis);
    for (String zone : NAMES) {
      network.addZone(zone, delayMillis, nodesOf(zone));
      String locality = "--locality=region=" + regionOfZone.apply(zone) + ",zone=" + zone;
      nodesOf(zone).forEach(node -> cluster.node(node).useOptions(locality));
    }
    cluster.found();
    awaitConformance();
    // A line without delay would make this another test.
    Duration roundTrip = network.roundTrip(6, 1);
    assertThat(roundTrip).isGreaterThanOrEqualTo(Duration.ofMillis(3L * delayMillis));
    return roundTrip;
  }

  Cluster cluster() {
    return cluster;
  }

  Fault cut(String zone) throws Exception {
    return network.cutZone(zone);
  }

  /// Asks a node of zone c, which no test loses.
  String ask(String... queries) throws Exception {
    return cluster.clientBeside(6).ask(queries);
  }

  /// Waits until every range has a lease and lies where its zone configuration wants it.
  void awaitConformance() {
    String unwell =
        """
        SELECT range_id, state FROM massif_internal.massif_ranges
        WHERE state <> 'ok' OR leaseholder IS NULL
        """;
    await("all ranges conform", Duration.ofSeconds(90))
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> ask("TABLE massif_internal.massif_placement_violations", unwell),
            String::isEmpty);
  }

  /// Starts pgbench beside a node. Its scripts find the node's number in `:node`.
  Pgbench startClient(int node, List<String> scripts, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--protocol=prepared", "--define=node=" + node, "--random-seed=" + node));
    Pgbench client = new Pgbench(cluster.clientBeside(node), scripts, all.toArray(String[]::new));
    clients.add(client);
    return client;
  }

  void closeClients() {
    clients.forEach(Pgbench::close);
    clients.clear();
  }

  @Override
  public void close() {
    closeClients();
    cluster.close();
  }
}
