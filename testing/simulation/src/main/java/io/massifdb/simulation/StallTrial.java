package io.massifdb.simulation;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.server.node.Node;
import io.massifdb.simulation.workload.InvariantViolation;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Takes the place of the nemesis in the workload STALLS. One thing fails in a cluster with the
/// default settings, and no [TimedClient] of a live node may wait longer than [#BOUND], neither
/// during the fault nor after its repair. With several faults at once, or with clients that think
/// while they hold locks, no bound would hold.
final class StallTrial {
  static final Duration BOUND = Duration.ofSeconds(3);

  private static final Duration LOOK = Duration.ofMillis(50);
  private static final Duration AFTERMATH = Duration.ofSeconds(2);

  enum Kind {
    CUT,
    ONE_WAY_CUT,
    SLOW_LINK,
    ONE_WAY_SLOW_LINK,
    FLAPPING_LINK,
    /// Two of one node's links are cut, in a cluster of five.
    TWO_CUTS,
    /// A link is cut, and then the node that relays for it crashes, in a cluster of five.
    LOST_RELAY,
    CRASH,
    PAUSE,
    ISOLATION;

    boolean failsANode() {
      return this == LOST_RELAY || this == CRASH || this == PAUSE || this == ISOLATION;
    }
  }

  private final Kind kind;
  private final SimulatedCluster cluster;
  private final Timeline timeline;
  private final SimulatedScheduler scheduler;
  private final Clock clock;
  private final SeededRandom random;
  private final List<TimedClient> clients = new ArrayList<>();
  private final List<String> inflicted = new ArrayList<>();
  private @Nullable SimulatedMachine failed;
  private boolean ready;
  private boolean healed;
  private boolean over;
  private int running;

  StallTrial(
      Kind kind,
      SimulatedCluster cluster,
      Timeline timeline,
      SimulatedScheduler scheduler,
      Clock clock,
      SeededRandom random) {
    this.kind = kind;
    this.cluster = cluster;
    this.timeline = timeline;
    this.scheduler = scheduler;
    this.clock = clock;
    this.random = random;
  }

  static Kind drawKind(SeededRandom random) {
    return Kind.values()[random.nextInt(Kind.values().length)];
  }

  static int drawSize(Kind kind, SeededRandom random) {
    return kind == Kind.TWO_CUTS || kind == Kind.LOST_RELAY || random.chance(0.2) ? 5 : 3;
  }

  List<String> inflicted() {
    return inflicted;
  }

  /// Creates the table, and scatters the leases in most runs.
  void prepare() {
    spawn(
        "timed setup",
        () -> {
          TimedClient.SETUP.forEach(connect(cluster.machines().getFirst())::query);
          if (random.chance(0.7)) {
            clock.sleep(Duration.ofMillis(500));
            cluster.transferSome(random);
            clock.sleep(Duration.ofMillis(500));
          }
          ready = true;
        });
  }

  boolean isReady() {
    return ready;
  }

  void start() {
    for (SimulatedMachine machine : cluster.machines()) {
      running++;
      spawn("timed client", () -> serve(machine));
    }
    spawn("single fault", this::inflict);
    spawn("stall watch", this::watch);
  }

  /// The cluster has been healed. The clients go on until all detours have ended.
  void stop() {
    healed = true;
    spawn(
        "aftermath",
        () -> {
          clock.sleep(AFTERMATH);
          while (cluster.machines().stream().anyMatch(it -> relayOf(it) != null)) {
            clock.sleep(LOOK);
          }
          clock.sleep(LOOK.multipliedBy(10));
          over = true;
        });
  }

  boolean hasEnded() {
    return over && running == 0;
  }

  private SimulatedClient connect(SimulatedMachine machine) {
    return SimulatedClient.connect(
        timeline, clock, "timed client", Objects.requireNonNull(machine.sql()));
  }

  /// A schema change needs the consent of every node, so it has bounds of its own beside a failed
  /// one.
  private void serve(SimulatedMachine machine) throws InterruptedException {
    SeededRandom own = random.split("client of " + machine.id());
    TimedClient client = new TimedClient(machine, connect(machine), clock, own, !kind.failsANode());
    clients.add(client);
    boolean connected = true;
    while (!over && connected) {
      connected = client.transact();
    }
    if (!connected && !machine.equals(failed)) {
      throw new InvariantViolation("a live node ended a session: " + client.describe());
    }
    running--;
  }

  private void watch() throws InterruptedException {
    while (!hasEnded()) {
      for (TimedClient client : clients) {
        if (!client.machine.equals(failed) && client.waited().compareTo(BOUND) > 0) {
          throw new InvariantViolation(
              "a stall at " + timeline.nowNanos() / 1_000_000 + " ms: " + client.describe());
        }
      }
      clock.sleep(LOOK);
    }
  }

  private void inflict() throws InterruptedException {
    clock.sleep(Duration.ofMillis(300L + random.nextInt(1_000)));
    List<SimulatedMachine> left = new ArrayList<>(cluster.machines());
    SimulatedMachine victim =
        random.chance(0.5) ? cluster.oracle() : left.get(random.nextInt(left.size()));
    left.remove(victim);
    NodeId one = victim.id();
    NodeId other = left.remove(random.nextInt(left.size())).id();
    if (healed) {
      return;
    }
    note(kind + " of " + one + (kind.failsANode() && kind != Kind.LOST_RELAY ? "" : ", " + other));
    SimulatedNetwork network = cluster.network();
    Duration delay = Duration.ofMillis(500L + random.nextInt(1_500));
    SimulatedNetwork.Link slow = new SimulatedNetwork.Link(delay, delay.plusMillis(20), 0, 0);
    boolean outwards = random.chance(0.5);
    switch (kind) {
      case CUT -> cut(one, other);
      case ONE_WAY_CUT -> network.cut(outwards ? one : other, outwards ? other : one);
      case SLOW_LINK -> {
        network.set(one, other, slow);
        network.set(other, one, slow);
      }
      case ONE_WAY_SLOW_LINK -> network.set(outwards ? one : other, outwards ? other : one, slow);
      case FLAPPING_LINK -> new Flapping(network, one, other, clock, random, () -> !healed).start();
      case TWO_CUTS -> {
        cut(one, other);
        cut(one, left.get(random.nextInt(left.size())).id());
      }
      case LOST_RELAY -> {
        cut(one, other);
        crashRelayOf(victim);
      }
      case CRASH -> fail(victim).crash();
      case PAUSE -> fail(victim).pause();
      case ISOLATION -> network.isolate(fail(victim).id());
    }
  }

  private void crashRelayOf(SimulatedMachine origin) throws InterruptedException {
    clock.sleep(BOUND);
    NodeId relay = relayOf(origin);
    for (SimulatedMachine machine : cluster.machines()) {
      if (machine.id().equals(relay) && !healed) {
        note("CRASH of " + relay);
        fail(machine).crash();
      }
    }
  }

  private static @Nullable NodeId relayOf(SimulatedMachine machine) {
    SimulatedSqlPort port = machine.sql();
    Node node = port == null ? null : port.node();
    return node == null || node.detours().isEmpty() ? null : node.detours().getFirst().via();
  }

  private SimulatedMachine fail(SimulatedMachine machine) {
    failed = machine;
    return machine;
  }

  private void cut(NodeId one, NodeId other) {
    cluster.network().cut(one, other);
    cluster.network().cut(other, one);
  }

  private void note(String fault) {
    String what = fault + " at " + timeline.nowNanos() / 1_000_000 + " ms";
    inflicted.add(what);
    timeline.note("nemesis", what, 0);
  }

  private interface Work {
    void run() throws InterruptedException;
  }

  private void spawn(String name, Work work) {
    scheduler.spawn(
        name,
        () -> {
          try {
            work.run();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }
}
