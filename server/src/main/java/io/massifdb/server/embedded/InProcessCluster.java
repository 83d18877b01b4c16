package io.massifdb.server.embedded;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.cluster.membership.InitialRanges;
import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.ddl.store.InitialCatalog;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.jdbc.spi.ClusterControl;
import io.massifdb.jdbc.spi.EmbeddedServer;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.embedded.network.InProcessNetwork;
import io.massifdb.server.node.CatalogMigration;
import io.massifdb.server.node.Node;
import io.massifdb.sqlengine.state.DefaultIsolation;
import io.massifdb.sqlengine.state.activity.LocalBackends;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The cluster behind a `jdbc:massif:embedded:` URL: the nodes of production on a network in
/// memory. Thread-safe: faults come one at a time, and connecting waits only for a reset.
final class InProcessCluster implements EmbeddedServer, ClusterControl {
  /// A folder may have much of its log to apply.
  private static final Duration START = Duration.ofMinutes(10);

  private static final Duration SESSION_END = Duration.ofSeconds(30);

  private final List<NodeSlot> slots;
  private final InProcessNetwork network = new InProcessNetwork();

  /// The latest run of each node, killed or not.
  private final List<EmbeddedNode> runs = new CopyOnWriteArrayList<>();

  private final AtomicInteger commitsToFail = new AtomicInteger();
  private final ReadWriteLock resetting = new ReentrantReadWriteLock();

  /// There was a fault since all nodes were last seen to serve.
  private boolean disturbed;

  private volatile boolean closed;
  private @Nullable Kept kept;

  private record Kept(CatalogSnapshot catalog, DatabaseDescriptor template) {}

  private InProcessCluster(List<NodeSlot> slots) {
    this.slots = List.copyOf(slots);
  }

  /// Returns when every node serves. The storages are the cluster's to close from then on.
  ///
  /// @param fresh none of the nodes has ever run
  /// @param isolation the default level to store; null keeps what the cluster has
  /// @param version of a new cluster, which any other must have already; null for any
  static InProcessCluster start(
      List<NodeSlot> slots,
      boolean fresh,
      @Nullable String isolation,
      @Nullable PostgresVersion version) {
    InProcessCluster cluster = new InProcessCluster(slots);
    boolean started = false;
    try {
      slots.forEach(slot -> cluster.runs.add(cluster.launch(slot)));
      if (fresh) {
        for (EmbeddedNode run : cluster.runs) {
          Node node = run.node();
          node.store().electFirstLeaders(InitialRanges.of(node.identity().founders()));
        }
      }
      cluster.initialise(isolation, version);
      started = true;
      return cluster;
    } finally {
      if (!started) {
        cluster.runs.forEach(EmbeddedNode::kill);
      }
    }
  }

  private EmbeddedNode launch(NodeSlot slot) {
    EmbeddedNode run = slot.open(network);
    boolean started = false;
    try {
      run.node().backends().local().forcedConflicts().countDown(commitsToFail);
      run.start();
      started = true;
      return run;
    } finally {
      if (!started) {
        run.kill();
      }
    }
  }

  private void initialise(@Nullable String isolation, @Nullable PostgresVersion version) {
    OperationDeadline patience = new OperationDeadline("start the nodes", START);
    EmbeddedNode first = runs.getFirst();
    Node node = first.node();

    first.repeat(
        patience,
        () ->
            InitialCatalog.write(
                node.catalog(),
                node.transactions(),
                null,
                version == null ? PostgresVersion.DEFAULT : version,
                node.version()::activateNewest));
    // This comes before the nodes serve, since a client may be waiting at a node's port.
    if (version != null) {
      first.repeat(patience, node.catalog()::refresh);
      requireVersion(version);
    }
    if (isolation != null) {
      first.repeat(
          patience, () -> node.storedSettings().set(DefaultIsolation.SETTING.name(), isolation));
    }
    runs.forEach(run -> run.awaitServing(patience));
    first.repeat(patience, () -> CatalogMigration.run(node));
  }

  /// A URL does not change a folder, because its other users rely on the version that it has.
  private void requireVersion(PostgresVersion asked) {
    PostgresVersion present = runs.getFirst().node().catalog().latest().postgresVersion();
    if (present != asked) {
      throw new IllegalStateException(
          "the folder has postgresqlVersion=%s; to change it, run %s"
              .formatted(present, asked.statement()));
    }
  }

  // ---- connections

  @Override
  public int port() {
    String address = slots.getFirst().self().sqlAddress();
    return address.isEmpty() ? -1 : HostAndPort.parse(address).port();
  }

  @Override
  public Optional<ClusterControl> control() {
    return Optional.of(this);
  }

  @Override
  public int nodes() {
    return slots.size();
  }

  @Override
  public List<Integer> servingNodes() {
    Set<NodeId> side = network.side();
    List<Integer> inside = running().filter(n -> side.contains(new NodeId(n))).boxed().toList();
    List<Integer> outside = running().filter(n -> !inside.contains(n)).boxed().toList();
    return inside.size() > outside.size() ? inside : outside;
  }

  private IntStream running() {
    return IntStream.rangeClosed(1, nodes()).filter(number -> runs.get(number - 1).isRunning());
  }

  @Override
  public Socket connect() throws IOException {
    return connect(1);
  }

  @Override
  public Socket connect(int node) throws IOException {
    if (closed) {
      throw new IOException("the embedded database is closed");
    }
    resetting.readLock().lock();
    try {
      return run(node).connect();
    } finally {
      resetting.readLock().unlock();
    }
  }

  @Override
  public int nodeOfSession(int processId) {
    return IntStream.rangeClosed(1, nodes())
        .filter(number -> LocalBackends.belongsToNode(new NodeId(number), processId))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no node has a session " + processId));
  }

  private EmbeddedNode run(int number) {
    if (closed) {
      throw new IllegalStateException("the embedded database is closed");
    }
    if (number < 1 || number > nodes()) {
      throw new IllegalArgumentException(
          "there is no node " + number + ": the nodes are numbered from 1 to " + nodes());
    }
    return runs.get(number - 1);
  }

  // ---- faults

  @Override
  public synchronized void kill(int node) {
    run(node).kill();
    disturbed = true;
  }

  @Override
  public synchronized void restart(int node) {
    kill(node);
    EmbeddedNode run = launch(slots.get(node - 1));
    runs.set(node - 1, run);
    if (hasMajority() && servingNodes().contains(node)) {
      run.awaitServing(new OperationDeadline("restart node " + node));
    } else {
      run.serveLater();
    }
  }

  /// Whether every range has a majority of its replicas among the serving nodes.
  private boolean hasMajority() {
    int replicas = Math.min(nodes(), InitialRanges.REPLICATION_FACTOR);
    return nodes() - servingNodes().size() <= (replicas - 1) / 2;
  }

  @Override
  public synchronized void pause(int node) {
    EmbeddedNode run = alive(node);
    disturbed = true;
    run.holdClients(true);
    network.pause(new NodeId(node));
  }

  @Override
  public synchronized void resume(int node) {
    EmbeddedNode run = alive(node);
    network.resume(new NodeId(node));
    run.holdClients(false);
  }

  private EmbeddedNode alive(int node) {
    EmbeddedNode run = run(node);
    if (run.isKilled()) {
      throw new IllegalStateException("node " + node + " is killed: restart it first");
    }
    return run;
  }

  @Override
  public synchronized void partition(Set<Integer> side) {
    side.forEach(this::run);
    if (side.isEmpty() || side.size() == nodes()) {
      throw new IllegalArgumentException("a partition needs a node on each side");
    }
    disturbed = true;
    network.partition(side.stream().map(NodeId::new).collect(Collectors.toSet()));
  }

  @Override
  public synchronized void heal() {
    commitsToFail.set(0);
    if (!disturbed) {
      return;
    }
    network.partition(Set.of());
    for (int node = 1; node <= nodes(); node++) {
      if (run(node).isKilled()) {
        runs.set(node - 1, launch(slots.get(node - 1)));
      } else {
        resume(node);
      }
    }
    OperationDeadline patience = new OperationDeadline("heal the cluster");
    runs.forEach(run -> run.awaitServing(patience));
    disturbed = false;
  }

  @Override
  public void failNextCommits(int count) {
    if (count < 0) {
      throw new IllegalArgumentException("cannot fail " + count + " commits");
    }
    commitsToFail.set(count);
  }

  @Override
  public void moveLeases(long table, int node) {
    EmbeddedNode target = run(node);
    if (!servingNodes().contains(node)) {
      throw new IllegalStateException("node " + node + " is killed, paused or cut off");
    }
    new TableLeases(target.node(), table).moveTo(new NodeId(node));
  }

  @Override
  public int leaseholder(long table) {
    return new TableLeases(serving().node(), table).firstHolder().value();
  }

  private EmbeddedNode serving() {
    List<Integer> serving = servingNodes();
    if (serving.isEmpty()) {
      throw new IllegalStateException("every node is killed or paused");
    }
    return run(serving.getFirst());
  }

  // ---- content

  @Override
  public boolean isEmpty() {
    return InitialCatalog.isAllOf(serving().node().catalog().latest());
  }

  @Override
  public synchronized void reset() {
    reset(node -> InitialCatalog.restore(node.catalog(), node.transactions()));
  }

  @Override
  public synchronized void keep(String template) {
    heal();
    CatalogSnapshot catalog = run(1).node().catalog().latest();
    kept = new Kept(catalog, catalog.database(template).orElseThrow());
  }

  @Override
  public synchronized boolean resetToKept() {
    heal();
    Kept saved = kept;
    if (saved == null
        || run(1)
            .node()
            .catalog()
            .latest()
            .database(saved.template().id())
            .filter(it -> it.version() == saved.template().version())
            .isEmpty()) {
      return false;
    }
    reset(node ->
        InitialCatalog.restore(
            node.catalog(), node.transactions(), saved.catalog(), saved.template().id()));
    return true;
  }

  private void reset(Consumer<Node> replaceCatalog) {
    resetting.writeLock().lock();
    try {
      runs.forEach(EmbeddedNode::dropClients);
      heal();
      runs.forEach(run -> run.endSessions(SESSION_END));
      EmbeddedNode first = run(1);
      Node node = first.node();
      first.repeat(new OperationDeadline("reset the database"), () -> replaceCatalog.accept(node));
    } finally {
      resetting.writeLock().unlock();
    }
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (!disturbed) {
      runs.forEach(EmbeddedNode::closeSessions);
    }
    runs.forEach(EmbeddedNode::kill);
    slots.forEach(slot -> slot.storage().close());
  }
}
