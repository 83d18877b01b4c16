package io.massifdb.simulation;

import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// A simulated cluster without faults, which counts the work of each node. Nodes are numbered from
/// 0, and each has a zone of its own; the zones' names sort as the nodes do. All methods but [#run]
/// are for the threads that it starts.
public final class MeteredCluster {
  private static final Duration LIMIT = Duration.ofHours(1);

  /// Fixed, so that a seed gives the same run on every machine.
  private static final int PROCESSORS = 2;

  private static final String PROPOSED = "massif_raft_proposals_total";
  private static final String APPLIED = "massif_raft_applied_entries_total";
  private static final String TIMESTAMPS = "massif_oracle_draws_total";
  private static final String STATEMENTS = "massif_sql_statements_total";

  private final Timeline timeline;
  private final SimulatedScheduler scheduler;
  private final VirtualClock clock;
  private final SimulatedCluster cluster;
  private final Map<NodeId, Map<Channel, Long>> messages = new HashMap<>();

  /// @param rangeBytes the size at which a range is split; all other settings have their defaults
  public MeteredCluster(long seed, int nodes, long rangeBytes) {
    SeededRandom random = new SeededRandom(seed);
    timeline = new Timeline(random.split("timeline"));
    scheduler = new SimulatedScheduler(timeline, "clients");
    clock = new VirtualClock(timeline, scheduler);
    cluster =
        new SimulatedCluster(
            timeline,
            random.split("cluster"),
            IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> new Locality("", String.format(Locale.ROOT, "z%03d", node)))
                .toList(),
            NodeSettings.DEFAULT
                .withRangeSplitBytes(rangeBytes)
                .withAdmission(AdmissionSettings.forProcessors(PROCESSORS)),
            InjectedBug.NONE);
    cluster.network().setTap(this::count);
  }

  private void count(NodeId from, NodeId to, Channel channel) {
    if (!from.equals(to)) {
      messagesOf(from).merge(channel, 1L, Long::sum);
      messagesOf(to).merge(channel, 1L, Long::sum);
    }
  }

  private Map<Channel, Long> messagesOf(NodeId node) {
    return messages.computeIfAbsent(node, _ -> new EnumMap<>(Channel.class));
  }

  /// Starts the nodes, and runs the script to its end on a thread of the simulation.
  ///
  /// @throws ExecutionException with what the script threw
  public <T> T run(Callable<T> script) throws ExecutionException, InterruptedException {
    cluster.boot();
    runUntil(cluster::isServing);
    CompletableFuture<T> result = start(script);
    runUntil(result::isDone);
    return result.get();
  }

  private void runUntil(BooleanSupplier condition) {
    Duration step = Duration.ofMillis(100);
    for (long left = LIMIT.dividedBy(step); left > 0; left--) {
      boolean holds = timeline.runUntil(condition, step);
      scheduler.rethrowFailure();
      String trouble = cluster.trouble();
      if (trouble != null) {
        throw new IllegalStateException(trouble);
      }
      if (holds) {
        return;
      }
    }
    throw new IllegalStateException("the run has not ended after an hour of virtual time");
  }

  /// Runs the work on another thread of the simulation.
  public <T> CompletableFuture<T> start(Callable<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    scheduler.spawn(
        "client",
        () -> {
          try {
            result.complete(work.call());
          } catch (Exception e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  /// Opens a connection to the node's SQL port, which trusts every user.
  public Socket connect(int node) throws SocketException {
    return new BlockingSocket(Objects.requireNonNull(cluster.machines().get(node).sql()));
  }

  /// Returns the virtual time.
  public long nanos() {
    return clock.monotonicNanos();
  }

  public void sleep(Duration time) throws InterruptedException {
    clock.sleep(time);
  }

  /// Reads the counters of all nodes. That takes no virtual time and sends no message.
  public List<NodeCounters> counters() {
    return cluster.machines().stream().map(this::counters).toList();
  }

  private NodeCounters counters(SimulatedMachine machine) {
    SortedMap<Long, Long> requests = new TreeMap<>();
    SortedSet<Long> leases = new TreeSet<>();
    for (ReplicaStatus replica : machine.replicas()) {
      requests.put(replica.descriptor().id().value(), replica.batches());
      if (replica.isLeaseholder()) {
        leases.add(replica.descriptor().id().value());
      }
    }
    SortedMap<String, Long> byChannel = new TreeMap<>();
    messagesOf(machine.id())
        .forEach((channel, count) -> byChannel.put(channel.name().toLowerCase(Locale.ROOT), count));
    MetricValues metrics = machine.metrics().values(PROPOSED, APPLIED, TIMESTAMPS, STATEMENTS);
    return new NodeCounters(
        requests,
        byChannel,
        total(metrics, PROPOSED),
        total(metrics, APPLIED),
        total(metrics, TIMESTAMPS),
        total(metrics, STATEMENTS),
        leases);
  }

  private static long total(MetricValues metrics, String name) {
    double sum = metrics.sum(name);
    if (Double.isNaN(sum)) {
      throw new AssertionError("nodes have no metric " + name);
    }
    return (long) sum;
  }
}
