package io.massifdb.server.embedded;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.Locality;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.configuration.Advertised;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.configuration.TelemetrySettings;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.node.Node;
import io.massifdb.server.process.FirstSettings;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.archive.DirectoryRules;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Several nodes in one process on the loopback address, initialised and ready when [#start]
/// returns. Without a directory nothing is kept.
public final class EmbeddedCluster implements AutoCloseable {
  private final List<NodeProcess> nodes;
  private final @Nullable Path temporary;
  private final Closeable lock;

  private EmbeddedCluster(List<NodeProcess> nodes, @Nullable Path temporary, Closeable lock) {
    this.lock = lock;
    this.nodes = new CopyOnWriteArrayList<>(nodes);
    this.temporary = temporary;
  }

  /// Starts or restarts a cluster for a test. A new one reports PostgreSQL 15, since tests use the
  /// answers and the `pg_dump` of that version; a test of 18 changes the setting.
  ///
  /// @param sqlPort of the first node, the next one has the next; 0 takes free ones; `httpPort`
  ///   likewise
  /// @param data null for a directory that is deleted in the end
  public static EmbeddedCluster start(int count, int sqlPort, int httpPort, @Nullable Path data) {
    return start(count, sqlPort, httpPort, data, ProcessMemory.ofThisProcess());
  }

  /// @param memory shared by the nodes and the application
  public static EmbeddedCluster start(
      int count, int sqlPort, int httpPort, @Nullable Path data, ProcessMemory memory) {
    return start(
        Locality.parseRoundRobin("", count),
        sqlPort,
        httpPort,
        0,
        data,
        memory,
        FirstSettings.of(PostgresVersion.V15),
        (_, node) -> NodeProcess.start(node));
  }

  /// @param localities one for each node
  /// @param rpcPort as `sqlPort`, but 0 keeps the ports that `data` has
  /// @param first takes effect if the cluster is new
  /// @param starter is given a node's place, counted from 0, and its configuration
  static EmbeddedCluster start(
      List<Locality> localities,
      int sqlPort,
      int httpPort,
      int rpcPort,
      @Nullable Path data,
      ProcessMemory memory,
      FirstSettings first,
      BiFunction<Integer, NodeConfiguration, NodeProcess> starter) {
    int count = localities.size();
    Path root = data == null ? temporaryDirectory() : data;
    Path temporary = data == null ? root : null;
    List<NodeProcess> nodes = new ArrayList<>();
    Closeable lock = () -> {};
    try {
      ClusterFolder folder = new ClusterFolder(root);
      List<String> stored = storedAddresses(count, folder);
      lock = folder.lock();
      IntPredicate isWanted = portsFrom(sqlPort, count).or(portsFrom(httpPort, count));
      List<String> join = rpcAddresses(count, rpcPort, isWanted, stored, folder);
      for (int i = 0; i < count; i++) {
        nodes.add(
            starter.apply(
                i,
                new NodeConfiguration(
                    root.resolve("node" + (i + 1)),
                    address(sqlPort, i),
                    join.get(i),
                    address(httpPort, i),
                    join,
                    true,
                    null,
                    NodeConfiguration.RANGE_SPLIT_BYTES,
                    NodeConfiguration.GC_TTL,
                    NodeConfiguration.DEAD_AFTER,
                    LeaseSettings.DEFAULT,
                    // The nodes share one clock and have no operator, so even very old data must
                    // open.
                    /* acceptsClock= */ true,
                    memory.sharedWithApplication(count),
                    LoginSettings.DEFAULT,
                    AuditSettings.DEFAULT,
                    Advertised.AS_LISTENING.in(localities.get(i)),
                    TelemetrySettings.OFF,
                    DirectoryRules.ANYWHERE)));
      }
      nodes.getFirst().initialise("", first);
      nodes.forEach(EmbeddedCluster::loadFirstCatalog);
      nodes.forEach(node -> node.ready().join());
      for (NodeProcess node : nodes) {
        ClusterVersion version = Objects.requireNonNull(node.node()).version();
        Objects.requireNonNull(node.node()).catalog().locks().ruleOutEarlierCommits();
        version.finalizeByItself();
        var _ = version.confirmActive(FormatFeature.newest());
      }
      return new EmbeddedCluster(nodes, temporary, lock);
    } catch (RuntimeException e) {
      new EmbeddedCluster(nodes, temporary, lock).close();
      throw e;
    }
  }

  /// Without this, a node finds the first catalog only when it renews its lease, seconds later.
  private static void loadFirstCatalog(NodeProcess process) {
    Node node = process.node();
    if (node != null && !node.isInitialised()) {
      try {
        node.catalog().refresh();
      } catch (RuntimeException _) {
        // The next renewal tries again.
      }
    }
  }

  private static String address(int firstPort, int node) {
    return "127.0.0.1:" + (firstPort == 0 ? 0 : firstPort + node);
  }

  private static IntPredicate portsFrom(int first, int count) {
    return port -> first != 0 && port >= first && port < first + count;
  }

  private static Path temporaryDirectory() {
    try {
      return Files.createTempDirectory("massif-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> storedAddresses(int count, ClusterFolder folder) {
    try {
      List<String> addresses = folder.addresses();
      if (!addresses.isEmpty()) {
        folder.requireFit(addresses, count, true);
      }
      return addresses;
    } catch (IOException e) {
      throw folder.unusable(e);
    }
  }

  /// The folder keeps the addresses for the next start, so a port that is taken must not get in.
  private static List<String> rpcAddresses(
      int count, int firstPort, IntPredicate isWanted, List<String> stored, ClusterFolder folder) {
    if (firstPort == 0 && !stored.isEmpty()) {
      return stored;
    }
    try {
      List<String> addresses =
          firstPort == 0 ? FreePorts.addresses(count, isWanted) : new ArrayList<>();
      for (int i = addresses.size(); i < count; i++) {
        if (!FreePorts.isFree(firstPort + i)) {
          throw new IllegalStateException(
              "cannot listen for RPC on %s: the port is taken, or needs privileges"
                  .formatted(address(firstPort, i)));
        }
        addresses.add(address(firstPort, i));
      }
      if (!addresses.equals(stored)) {
        folder.create(addresses);
      }
      return addresses;
    } catch (IOException e) {
      throw folder.unusable(e);
    }
  }

  public List<NodeProcess> nodes() {
    return Collections.unmodifiableList(nodes);
  }

  void replace(int place, NodeProcess restarted) {
    nodes.set(place, restarted);
  }

  /// The SQL port of a node, counted from 0.
  public int sqlPort(int node) {
    return HostAndPort.parse(nodes.get(node).sqlAddress()).port();
  }

  @Override
  public void close() {
    List<Thread> closing = new ArrayList<>();
    for (NodeProcess node : nodes) {
      closing.add(Thread.ofPlatform().start(node::close));
    }
    for (Thread thread : closing) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    try {
      lock.close();
    } catch (IOException _) {
      // The lock ends with the process.
    }
    if (temporary != null) {
      deleteAll(temporary);
    }
  }

  private static void deleteAll(Path root) {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException | UncheckedIOException _) {
      // Left over in the directory for temporary files.
    }
  }
}
