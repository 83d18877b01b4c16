package io.massifdb.server.embedded;

import io.massifdb.kvapi.Locality;
import io.massifdb.server.embedded.network.NodeNetworkFaults;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.node.Node;
import io.massifdb.server.process.FirstSettings;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.security.encryption.KeySource;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An [EmbeddedCluster] whose nodes can be killed, paused and cut off. One node always runs. Nodes
/// are numbered from 1, as in the cluster. Thread-safe: faults come one at a time, and reading
/// never waits for them.
public final class NodeFaults implements AutoCloseable {
  public enum State {
    RUNNING,
    KILLED,
    /// Its messages and its clients wait until it is restored.
    PAUSED,
    /// Its messages are lost; its clients still reach it.
    ISOLATED,
    STARTING;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final EmbeddedCluster cluster;
  private final List<NodeNetworkFaults> cables;
  private final AtomicReferenceArray<State> states;

  /// For each node its place in the cluster's list.
  private final int[] places;

  private volatile Node viewpoint;
  private boolean closed;

  /// Takes a locality for each node, the store key of all, and the other arguments of
  /// [EmbeddedCluster#start].
  public NodeFaults(
      List<Locality> localities,
      int sqlPort,
      int httpPort,
      int rpcPort,
      @Nullable Path data,
      @Nullable KeySource storeKey,
      ProcessMemory memory,
      FirstSettings first) {
    int count = localities.size();
    List<NodeNetworkFaults> made = Stream.generate(NodeNetworkFaults::new).limit(count).toList();
    cables = made;
    cluster =
        EmbeddedCluster.start(
            localities,
            sqlPort,
            httpPort,
            rpcPort,
            data,
            memory,
            first,
            (place, configuration) ->
                NodeProcess.startBehind(made.get(place), configuration.withStoreKey(storeKey)));
    states = new AtomicReferenceArray<>(count);
    places = new int[count];
    for (int place = 0; place < count; place++) {
      states.set(place, State.RUNNING);
      places[cluster.nodes().get(place).nodeId().value() - 1] = place;
    }
    viewpoint = Objects.requireNonNull(cluster.nodes().getFirst().node());
  }

  public EmbeddedCluster cluster() {
    return cluster;
  }

  public int count() {
    return places.length;
  }

  public State state(int node) {
    return states.get(node - 1);
  }

  public List<Integer> running() {
    return IntStream.rangeClosed(1, count())
        .filter(node -> state(node) == State.RUNNING)
        .boxed()
        .toList();
  }

  /// A running node: the same one until a fault strikes it.
  public Node viewpoint() {
    return viewpoint;
  }

  /// The latest run of the node.
  public NodeProcess process(int node) {
    return cluster.nodes().get(places[node - 1]);
  }

  /// The faults of a node's messages, also those that [State] has no name for.
  public NodeNetworkFaults cable(int node) {
    return cables.get(places[node - 1]);
  }

  /// Also kills a paused or isolated node.
  public synchronized void kill(int node) {
    if (state(node) == State.KILLED) {
      throw wrongState(node);
    }
    enter(node, State.KILLED);
    cable(node).cut();
    process(node).kill();
  }

  public synchronized void pause(int node) {
    requireRunning(node);
    enter(node, State.PAUSED);
    process(node).holdClients(true);
    cable(node).hold();
  }

  public synchronized void isolate(int node) {
    requireRunning(node);
    enter(node, State.ISOLATED);
    cable(node).cut();
  }

  /// Undoes the node's fault. A killed node starts again from its files, in the background.
  public synchronized void restore(int node) {
    State before = state(node);
    if (before == State.RUNNING || before == State.STARTING) {
      throw wrongState(node);
    }
    requireOpen();
    cable(node).connect();
    if (before != State.KILLED) {
      process(node).holdClients(false);
      states.set(node - 1, State.RUNNING);
      return;
    }
    NodeProcess next = process(node).restart();
    cluster.replace(places[node - 1], next);
    states.set(node - 1, State.STARTING);
    var _ = next.ready().whenCompleteAsync((_, failure) -> started(node, next, failure == null));
  }

  private synchronized void started(int node, NodeProcess run, boolean serves) {
    if (process(node).equals(run) && state(node) == State.STARTING) {
      states.set(node - 1, serves ? State.RUNNING : State.KILLED);
      if (!serves) {
        run.kill();
      }
    }
  }

  private void enter(int node, State fault) {
    requireOpen();
    int other =
        running().stream()
            .filter(it -> it != node)
            .findFirst()
            .orElseThrow(() ->
                new IllegalStateException("the console needs one running node to look through"));
    if (viewpoint.id().value() == node) {
      viewpoint = Objects.requireNonNull(process(other).node());
    }
    states.set(node - 1, fault);
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the cluster is shutting down");
    }
  }

  private void requireRunning(int node) {
    if (state(node) != State.RUNNING) {
      throw wrongState(node);
    }
  }

  private IllegalStateException wrongState(int node) {
    return new IllegalStateException("node " + node + " is " + state(node).label());
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    // These nodes would wait in vain to transfer their leases.
    for (int node = 1; node <= count(); node++) {
      if (state(node) != State.RUNNING) {
        process(node).kill();
      }
    }
    cluster.close();
  }
}
