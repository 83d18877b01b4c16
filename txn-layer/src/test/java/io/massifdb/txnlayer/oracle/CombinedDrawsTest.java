package io.massifdb.txnlayer.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.txnlayer.leader.MessageCodec;
import io.massifdb.txnlayer.oracle.OracleWorld.OracleNode;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes share their calls to a busy oracle. Each draw of these tests is checked for being unique,
/// and above all timestamps that were received before it began.
class CombinedDrawsTest {
  private static final Duration BUDGET = Duration.ofSeconds(10);
  private static final long CALLS_MAX = 250;

  private OracleWorld world = new OracleWorld(3, 9);
  private final Set<Timestamp> drawn = new HashSet<>();
  private Timestamp newest = Timestamp.ZERO;

  /// The requests that each node has sent to combiners.
  private final Map<NodeId, Integer> toCombiners = new TreeMap<>();

  private OracleNode node(int number) {
    return world.nodes.get(number - 1);
  }

  private void play(Runnable script) {
    world.settings.override(OracleSettings.CALLS_MAX, CALLS_MAX);
    world.network.setListener((from, channel, payload) -> {
      if (channel == Transport.Channel.ORACLE && MessageCodec.drawRequest(payload).pace() != null) {
        toCombiners.merge(from, 1, Integer::sum);
      }
    });
    world.nodes.forEach(it -> it.client.start());
    world.run(() -> {
      for (int number = 1; number <= world.nodes.size(); number++) {
        for (OracleNode from : world.nodes) {
          var _ = from.peers.ping(new NodeId(number));
        }
      }
      node(1).pause(2_500);
      script.run();
    });
  }

  private void playCombining(Runnable script) {
    world.settings.override(OracleSettings.COMBINE_DRAWS, "on");
    play(script);
  }

  /// Returns how many microseconds the draw took.
  private long draw(OracleNode node) {
    Timestamp floor = newest;
    long since = node.clock.monotonicNanos();
    Timestamp value = node.client.allocatePatiently(BUDGET);
    assertThat(value).isGreaterThan(floor);
    assertThat(drawn.add(value)).as("%s is new", value).isTrue();
    newest = Timestamp.max(newest, value);
    return (node.clock.monotonicNanos() - since) / 1_000;
  }

  /// Two clients on each of the nodes draw, and pause for 10 ms on average. Returns the draws'
  /// times in microseconds.
  private LongSummaryStatistics load(List<OracleNode> nodes, int millis) {
    LongSummaryStatistics times = new LongSummaryStatistics();
    AtomicInteger running = new AtomicInteger(2 * nodes.size());
    for (int i = 0; i < 2 * nodes.size(); i++) {
      OracleNode node = nodes.get(i / 2);
      long end = node.clock.monotonicNanos() + millis * 1_000_000L;
      node.scheduler.spawn(
          "client",
          () -> {
            try {
              while (node.clock.monotonicNanos() < end) {
                node.pause(world.random.nextInt(21));
                times.accept(draw(node));
              }
            } finally {
              running.decrementAndGet();
            }
          });
    }
    while (running.get() > 0) {
      node(1).pause(5);
    }
    return times;
  }

  private List<OracleNode> callers() {
    return world.nodes.subList(1, world.nodes.size());
  }

  @Test
  void aBusyOracleGetsFewCallsUntilTheLoadEnds() {
    play(() -> {
      var _ = load(callers().subList(0, 1), 1_500);
      assertThat(toCombiners).as("below the limit").isEmpty();
      var _ = load(callers(), 2_000);
      Map<NodeId, Long> messages = new TreeMap<>();
      world.network.setTap((from, to, _) -> {
        messages.merge(from, 1L, Long::sum);
        messages.merge(to, 1L, Long::sum);
      });
      long before = node(1).server.calls();
      LongSummaryStatistics times = load(callers(), 2_000);
      assertThat(times.getCount()).isGreaterThan(8 * CALLS_MAX);
      // Each change of turn, and each node's own contact, adds calls.
      assertThat((node(1).server.calls() - before) / 2).isBetween(CALLS_MAX / 2, CALLS_MAX + 60);
      assertThat(times.getAverage()).as("the pace is 8 ms").isLessThan(8_000);
      messages.remove(new NodeId(1));
      assertThat((double) Collections.max(messages.values()))
          .as("the members take turns: %s", messages)
          .isLessThan(1.3 * Collections.min(messages.values()));
      assertThat(world.nodes).allMatch(it -> it.client.isInContact());

      node(1).pause(3_000);
      toCombiners.clear();
      var _ = load(callers().subList(0, 1), 500);
      assertThat(toCombiners).isEmpty();
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"five nodes", "off"})
  void someClustersNeverShare(String reason) {
    world = new OracleWorld(3, reason.equals("five nodes") ? 5 : 6);
    if (reason.equals("off")) {
      world.settings.override(OracleSettings.COMBINE_DRAWS, "off");
    }
    play(() -> {
      assertThat(load(callers(), 3_000).getCount()).isGreaterThan(6 * CALLS_MAX);
      assertThat(toCombiners).isEmpty();
    });
  }

  @Test
  void onlyPatientCallersShareAndTheOracleKnowsWhoNeedsIt() {
    playCombining(() -> {
      for (int i = 0; i < 100; i++) {
        var _ = node(2).client.allocate(BUDGET);
      }
      assertThat(toCombiners).isEmpty();
      long patient = load(List.of(node(2)), 1_000).getCount();
      assertThat(toCombiners).containsOnlyKeys(new NodeId(2));
      assertThat(node(1).server.issued().elsewhere())
          .isEqualTo(Map.of(new NodeId(2), 100 + patient));
    });
  }

  /// The nodes from 6 on lie 30 ms from the others, whether their localities say so or not.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nobodyPaysAnotherDistantRoundTrip(boolean hasLocalities) {
    world = new OracleWorld(3, 8);
    Duration oneWay = Duration.ofMillis(15);
    for (int far = 6; far <= 8; far++) {
      if (hasLocalities) {
        world.localities.put(new NodeId(far), new Locality("far", ""));
      }
      for (int near = 1; near < 6; near++) {
        SimulatedNetwork.Link link = new SimulatedNetwork.Link(oneWay, oneWay, 0, 0);
        world.network.set(new NodeId(near), new NodeId(far), link);
        world.network.set(new NodeId(far), new NodeId(near), link);
      }
    }
    playCombining(() -> {
      assertThat(load(world.nodes.subList(1, 5), 1_000).getMax()).isLessThan(25_000);
      toCombiners.clear();
      assertThat(load(world.nodes.subList(5, 8), 1_000).getMax()).isBetween(30_000L, 55_000L);
      assertThat(toCombiners).hasSize(3);
    });
  }

  @Test
  void distantCallersDoNotWaitForEachOthersRequests() {
    world = new OracleWorld(3, 3);
    Duration delay = Duration.ofMillis(30);
    world.network.set(new NodeId(1), new NodeId(2), new SimulatedNetwork.Link(delay, delay, 0, 0));
    play(() -> assertThat(load(Collections.nCopies(8, node(2)), 300).getMax()).isLessThan(45_000));
  }

  @Test
  void aSilentCombinerCostsItsPoolOneShortWait() {
    playCombining(() -> {
      world.network.isolate(new NodeId(2));
      LongSummaryStatistics times = load(world.nodes.subList(2, 5), 2_000);
      assertThat(times.getMax()).isBetween(50_000L, 90_000L);
      assertThat(times.getAverage()).isLessThan(10_000);
    });
  }

  /// The second node may be a leaseholder that is about to begin a transaction for the gateway.
  @Test
  void anEvictionComesWithTheCombinersTimestamps() {
    NodeId gateway = new NodeId(9);
    playCombining(() -> {
      Timestamp expiry = Timestamp.ofMillis(node(9).client.allocate(BUDGET).millis() + 10_000);
      var _ = node(2).client.allocate(BUDGET);
      assertThat(node(9).client.evict(gateway, expiry, BUDGET)).isTrue();
      assertThat(node(2).client.evictions().of(gateway)).isNull();
      var _ = draw(node(2));
      assertThat(node(2).client.evictions().endLease(gateway, expiry)).isTrue();
    });
  }

  @Test
  void aCombinerKeepsNoMemberInContact() {
    playCombining(() -> {
      Timestamp expiry = Timestamp.ofMillis(node(2).client.allocate(BUDGET).millis() + 10_000);
      world.network.cut(new NodeId(1), new NodeId(2));
      long since = node(2).clock.monotonicNanos();
      int draws = 0;
      while (!node(3).client.evict(new NodeId(2), expiry, BUDGET)) {
        boolean wasInContact = node(2).client.isInContact();
        try {
          var _ = node(2).client.allocatePatiently(Duration.ofMillis(30));
          assertThat(wasInContact).isTrue();
          draws++;
        } catch (TimestampUnavailableException _) {
          // Its own calls, also those as the combiner, get no answer.
        }
      }
      assertThat(draws).isPositive();
      assertThat(node(2).client.isInContact()).isFalse();
      assertThat((node(2).clock.monotonicNanos() - since) / 1_000_000).isLessThan(2_600);
    });
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void timestampsFollowRealTimeOverFailoversAndLostMessages(long seed) {
    world = new OracleWorld(seed, 6);
    playCombining(() -> {
      world.network.setUsual(
          new SimulatedNetwork.Link(Duration.ofNanos(50_000), Duration.ofMillis(2), 0.005, 0.02));
      for (int i = 0; i < 3; i++) {
        node(1)
            .scheduler
            .spawn(
                "failover",
                () -> {
                  node(1).pause(world.random.nextInt(500));
                  world.leader = world.random.nextInt(OracleWorld.NODES);
                  world.term++;
                });
        var _ = load(world.nodes, 2_500);
      }
      assertThat(toCombiners).isNotEmpty();
    });
  }
}
