package io.massifdb.distribution.demo;

import io.massifdb.kvapi.Locality;
import io.massifdb.server.console.DemoControls;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.server.embedded.NodeFaults;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.node.Node;
import io.massifdb.server.process.FirstSettings;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.security.encryption.KeySource;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Nodes in this process whose consoles have the demo's controls. Thread-safe.
public final class DemoCluster implements DemoControls, AutoCloseable {
  private final NodeFaults faults;
  private final DemoBank bank;

  /// The answer to `/api/demo`.
  public record State(List<Member> nodes, DemoBank.Status bank) {}

  /// A node, and the fault that it suffers.
  public record Member(int id, String state) {}

  private DemoCluster(NodeFaults faults) {
    this.faults = faults;
    this.bank =
        new DemoBank(
            () -> faults.running().stream().map(it -> faults.process(it).sqlAddress()).toList());
  }

  /// Takes the arguments of [EmbeddedCluster#start].
  public static DemoCluster start(
      int nodes, int sqlPort, int httpPort, @Nullable Path data, ProcessMemory memory) {
    return start(
        Locality.parseRoundRobin("", nodes),
        sqlPort,
        httpPort,
        0,
        data,
        null,
        memory,
        FirstSettings.DEFAULT);
  }

  /// The same with a locality for each node, the first node's RPC port or 0, a store key, and the
  /// settings of a new cluster.
  public static DemoCluster start(
      List<Locality> nodes,
      int sqlPort,
      int httpPort,
      int rpcPort,
      @Nullable Path data,
      @Nullable KeySource storeKey,
      ProcessMemory memory,
      FirstSettings first) {
    DemoCluster demo =
        new DemoCluster(
            new NodeFaults(nodes, sqlPort, httpPort, rpcPort, data, storeKey, memory, first));
    demo.cluster().nodes().forEach(node -> node.console().offer(demo));
    return demo;
  }

  public EmbeddedCluster cluster() {
    return faults.cluster();
  }

  public NodeFaults faults() {
    return faults;
  }

  /// For JDBC, with all nodes.
  public String url() {
    return cluster().nodes().stream()
        .map(NodeProcess::sqlAddress)
        .collect(Collectors.joining(",", "jdbc:massif://", "/massif"));
  }

  public String httpAddress() {
    return cluster().nodes().getFirst().httpAddress();
  }

  @Override
  public Node viewpoint() {
    return faults.viewpoint();
  }

  @Override
  public int nodes() {
    return faults.count();
  }

  @Override
  public void act(int node, NodeAction action) {
    switch (action) {
      case KILL -> faults.kill(node);
      case PAUSE -> faults.pause(node);
      case ISOLATE -> faults.isolate(node);
      case RESTORE -> faults.restore(node);
    }
  }

  @Override
  public void runBank(boolean running) {
    if (running) {
      bank.start();
    } else {
      bank.stop();
    }
  }

  @Override
  public State state() {
    return new State(
        IntStream.rangeClosed(1, nodes())
            .mapToObj(node -> new Member(node, faults.state(node).label()))
            .toList(),
        bank.status());
  }

  @Override
  public void close() {
    bank.stop();
    faults.close();
  }
}
