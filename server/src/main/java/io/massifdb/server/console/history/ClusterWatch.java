package io.massifdb.server.console.history;

import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.node.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls all members for their ranges and metrics, which needs no quorum. It samples every ten
/// seconds, and up to once a second while the console is in use. Thread-safe.
public final class ClusterWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterWatch.class);
  private static final long WATCHED_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long UNWATCHED_NANOS = Duration.ofSeconds(10).toNanos();

  /// Longer than a sample takes when nodes do not answer.
  private static final long FRESH_NANOS = Duration.ofMillis(2_500).toNanos();

  private final Supplier<Node> viewpoint;
  private final ChartHistory charts = new ChartHistory();
  private final RangeHistory ranges = new RangeHistory();
  private final Thread sampler = Thread.ofPlatform().daemon().name("console").unstarted(this::run);
  private @Nullable Observation latest;
  private long latestNanos;
  private volatile long askedNanos = System.nanoTime() - UNWATCHED_NANOS;
  private volatile boolean closed;

  /// The cluster at one time. A dead or older node has no figures.
  public record Observation(
      List<NodeDescriptor> members,
      RangeMap map,
      Map<NodeId, NodeFigures> figures,
      Map<NodeId, NodeSetup> setups,
      List<Detour> detours) {}

  /// @param viewpoint the node that asks the others
  public ClusterWatch(Supplier<Node> viewpoint) {
    this.viewpoint = viewpoint;
  }

  public void start() {
    sampler.start();
  }

  public ChartHistory charts() {
    return charts;
  }

  public RangeHistory ranges() {
    return ranges;
  }

  /// The latest sample; the first caller after a pause waits for a new one.
  public synchronized Optional<Observation> look() {
    long asked = System.nanoTime();
    askedNanos = asked;
    LockSupport.unpark(sampler);
    try {
      long left = FRESH_NANOS;
      while ((latest == null || asked - latestNanos > FRESH_NANOS) && left > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
        left = asked + FRESH_NANOS - System.nanoTime();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Optional.ofNullable(latest);
  }

  private void run() {
    // The first sample comes a second after the node's start, or when somebody looks.
    long began = System.nanoTime() - UNWATCHED_NANOS + WATCHED_NANOS;
    Observation last = null;
    while (!closed) {
      long now = System.nanoTime();
      // The requests of one page come together, and share a sample.
      boolean asked = askedNanos - began > WATCHED_NANOS / 2;
      long due = began + (asked ? WATCHED_NANOS : UNWATCHED_NANOS);
      if (due - now > 0) {
        LockSupport.parkNanos(due - now);
        continue;
      }
      began = now;
      try {
        last = sample(last);
      } catch (RuntimeException e) {
        LOG.debug("the console has no sample of the cluster", e);
      }
    }
  }

  private @Nullable Observation sample(@Nullable Observation before) {
    Node node = viewpoint.get();
    long wall = System.currentTimeMillis();
    long time = before == null ? wall : Math.max(wall, before.map().time() + 1);
    // Both wait a second for a node that is silent.
    CompletableFuture<Map<NodeId, MetricValues>> asked =
        CompletableFuture.supplyAsync(() -> metrics(node), Thread::startVirtualThread);
    StatusReport report = node.status();
    Map<NodeId, MetricValues> metrics = asked.join();
    Map<NodeId, NodeFigures> figures = each(metrics, NodeFigures::of);
    if (!viewpoint.get().equals(node)) {
      return before; // The demo has just stopped that node.
    }
    RangeMap map =
        RangeMap.of(
            time,
            report,
            node.placements().currentOrDefault(),
            before == null ? null : before.map());
    ranges.add(map);
    charts.add(
        new ChartHistory.Sample(
            time,
            figures,
            map.count(RangeHealth.State.UNAVAILABLE),
            map.count(RangeHealth.State.UNDER_REPLICATED)));
    Observation sight =
        new Observation(
            report.members(), map, figures, each(metrics, NodeSetup::of), Detour.of(metrics));
    publish(sight);
    return sight;
  }

  private static Map<NodeId, MetricValues> metrics(Node node) {
    Map<NodeId, MetricValues> answers = new HashMap<>();
    node.clusterMetrics()
        .gather(
            Stream.of(
                    List.of(NodeFigures.metrics()),
                    NodeSetup.METRICS,
                    ResourceCounters.METRICS,
                    Detour.METRICS)
                .flatMap(List::stream)
                .toArray(String[]::new))
        .forEach((member, values) -> values.ifPresent(it -> answers.put(member, it)));
    return answers;
  }

  private static <T> Map<NodeId, T> each(
      Map<NodeId, MetricValues> metrics, Function<MetricValues, T> read) {
    return metrics.entrySet().stream()
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, it -> read.apply(it.getValue())));
  }

  private synchronized void publish(Observation sight) {
    latest = sight;
    latestNanos = System.nanoTime();
    notifyAll();
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(sampler);
  }
}
