package io.massifdb.cluster.health;

import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.admission.Load;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.rangestore.Store;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the node and its cluster once a second and logs trouble once per episode. [#trouble] only
/// reads the last result, so it never waits. Thread-safe.
public final class HealthMonitor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration CALM = Duration.ofSeconds(10);
  private static final Duration START_GRACE = Duration.ofMinutes(1);

  /// One probe may fail because of an election or a pause of this process.
  private static final int FAILURES_MIN = 2;

  private final Clock clock;
  private final NodeId self;
  private final Store store;
  private final SqlProbe probe;
  private final NodeAddresses members;
  private final Supplier<Map<NodeId, NodeStanding>> standings;
  private final Supplier<Load> load;
  private final Peers peers;
  private final Replication replication;
  private final TroubleLog unavailable =
      new TroubleLog("this node can serve SQL again", Duration.ZERO);
  private final TroubleLog overload = new TroubleLog("this node is no longer overloaded", CALM);
  private final TroubleLog timeZones =
      new TroubleLog("the live nodes have the same time zone rules again", CALM);
  private final TroubleLog icu =
      new TroubleLog("the live nodes have the same version of ICU again", CALM);
  private final AtomicInteger failures = new AtomicInteger();
  private final PeriodicTask probes;
  private final PeriodicTask watches;
  private long refusals;
  private volatile String lastFailure = "";
  private volatile Liveness liveness = Liveness.UNCHECKED;
  private volatile boolean ready;
  private volatile long startedNanos;

  public HealthMonitor(
      Clock clock,
      NodeId self,
      PeerWatch watch,
      Store store,
      SqlProbe probe,
      NodeAddresses members,
      Supplier<Map<NodeId, NodeStanding>> standings,
      Supplier<Load> load,
      int replicas,
      Supplier<SpanPlacements> placements) {
    this.replication = new Replication(replicas, placements);
    this.clock = clock;
    this.self = self;
    this.store = store;
    this.probe = probe;
    this.members = members;
    this.standings = standings;
    this.load = load;
    this.peers = new Peers(self, watch);
    Consumer<Exception> log = e -> LOG.warn("a health check failed; the next round tries again", e);
    this.probes = new PeriodicTask("health-probe", clock, () -> INTERVAL, this::probe, log);
    this.watches = new PeriodicTask("health-watch", clock, () -> INTERVAL, this::watch, log);
  }

  /// The probe blocks while there is no quorum, so it is a task of its own. The watch must also run
  /// while statements occupy all carrier threads.
  public void start(Scheduler scheduler) {
    startedNanos = clock.monotonicNanos();
    probes.start(scheduler);
    watches.startOnOwnThread(scheduler);
  }

  /// The node has read the catalog: probes that failed while it started no longer count.
  public void markReady() {
    failures.set(0);
    ready = true;
  }

  /// Why the node cannot serve SQL; empty if it can.
  public Optional<String> trouble() {
    return store.stall().map(cause -> "the node is stalled: " + cause).or(this::probeFailure);
  }

  public boolean isServing() {
    return ready && trouble().isEmpty();
  }

  public Liveness liveness() {
    return liveness;
  }

  /// Compares this node with the members that are not down.
  public RuleDifferences rules() {
    Set<NodeId> down = liveness.down();
    List<NodeDescriptor> all = members.all();
    return RuleDifferences.of(
        all.stream().filter(it -> it.id().equals(self)).findFirst().orElseThrow(),
        all.stream().filter(it -> !down.contains(it.id())).toList());
  }

  private Optional<String> probeFailure() {
    return failures.get() >= FAILURES_MIN ? Optional.of(lastFailure) : Optional.empty();
  }

  private void probe() {
    String failure = runProbe();
    if (failure == null) {
      failures.set(0);
    } else {
      lastFailure = failure;
      failures.incrementAndGet();
    }
    long now = clock.monotonicNanos();
    if (!probes.isClosed() && (ready || now - startedNanos > START_GRACE.toNanos())) {
      unavailable.update(
          probeFailure().map(it -> "this node cannot serve SQL: " + it).orElse(null), now);
    }
  }

  private @Nullable String runProbe() {
    try {
      return probe.run();
    } catch (RuntimeException e) {
      return "the health probe failed: " + e;
    }
  }

  private void watch() {
    long now = clock.monotonicNanos();
    List<NodeDescriptor> all = members.all();
    Map<NodeId, NodeStanding> standing = standings.get();
    long active =
        all.stream()
            .filter(
                it -> standing.getOrDefault(it.id(), NodeStanding.ACTIVE) == NodeStanding.ACTIVE)
            .count();
    SortedSet<NodeId> down = peers.check(all, standing, now);
    replication.check(store.descriptors(), down, active, now);
    long lost =
        down.stream()
            .filter(it -> standing.getOrDefault(it, NodeStanding.ACTIVE) == NodeStanding.ACTIVE)
            .count();
    liveness = new Liveness(down, (int) lost, replication.wantedVoters(active));
    RuleDifferences rules = rules();
    timeZones.update(rules.timeZoneWarning(), now);
    icu.update(rules.icuWarning(), now);
    Load present = load.get();
    boolean refuses = present.overloaded() || present.refusals() > refusals;
    refusals = present.refusals();
    overload.update(
        refuses
            ? "this node is overloaded and refuses long statements: %d run, %d wait"
                .formatted(present.running(), present.waiting())
            : null,
        now);
  }

  @Override
  public void close() {
    probes.close();
    watches.close();
  }
}
