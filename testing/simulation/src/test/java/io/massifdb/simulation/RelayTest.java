package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.relay.Detour;
import io.massifdb.cluster.relay.RelayingTransport;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.testkit.SimulatedNetwork.Link;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.SimulatedTransport;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The choice of routes, between nodes that are only their transports. Each pings the others five
/// times a second, as a node with waiting statements does.
class RelayTest {
  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final NodeId C = new NodeId(3);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final SeededRandom random = new SeededRandom(1);
  private final Timeline timeline = new Timeline(random.split("timeline"));
  private final SimulatedNetwork network = new SimulatedNetwork(timeline, random.split("network"));
  private final Map<NodeId, Member> nodes = new TreeMap<>();

  private int relayMessages;

  private final class Member {
    final List<NodeId> members = new ArrayList<>();
    final List<Integer> received = new ArrayList<>();
    final SimulatedScheduler scheduler;
    final VirtualClock clock;
    final SimulatedTransport direct;
    final RelayingTransport transport;

    Member(NodeId id, int size) {
      for (int i = 1; i <= size; i++) {
        members.add(new NodeId(i));
      }
      scheduler = new SimulatedScheduler(timeline, id.toString());
      clock = new VirtualClock(timeline, scheduler);
      direct = network.join(id, scheduler, clock);
      transport = new RelayingTransport(direct, clock, random, () -> members);
      transport.serve();
      transport.register(Channel.WALL_CLOCK, (_, _, reply) -> reply.ok(new byte[0]));
      for (Channel channel : List.of(Channel.KV, Channel.KV_CONTROL, Channel.CLUSTER)) {
        transport.register(
            channel,
            (from, payload, reply) -> {
              received.add(ByteBuffer.wrap(payload).getInt());
              reply.ok(number(from.value()));
            });
      }
      ping();
    }

    private void ping() {
      for (NodeId other : nodes.keySet()) {
        var _ = transport.call(other, Channel.WALL_CLOCK, new byte[0], SECOND);
      }
      var _ = clock.schedule(Duration.ofMillis(200), this::ping);
    }
  }

  private void start(int size) {
    for (int i = 1; i <= size; i++) {
      nodes.put(new NodeId(i), new Member(new NodeId(i), size));
    }
    network.setListener((_, channel, _) -> relayMessages += channel.isOfRelay() ? 1 : 0);
    run(SECOND);
  }

  private Member node(NodeId id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  private void run(Duration time) {
    timeline.runFor(time);
    nodes.values().forEach(it -> it.scheduler.rethrowFailure());
  }

  private void within(Duration limit, BooleanSupplier condition) {
    assertThat(timeline.runUntil(condition, limit)).as("within %s", limit).isTrue();
  }

  private static byte[] number(int value) {
    return ByteBuffer.allocate(4).putInt(value).array();
  }

  private static Link delay(int millisMin, int millisMax) {
    return new Link(Duration.ofMillis(millisMin), Duration.ofMillis(millisMax), 0, 0);
  }

  private void set(NodeId one, NodeId other, Link link) {
    network.set(one, other, link);
    network.set(other, one, link);
  }

  private void cut(NodeId one, NodeId other) {
    network.cut(one, other);
    network.cut(other, one);
  }

  private List<Detour> detours(NodeId of) {
    return node(of).transport.detours();
  }

  private long routeChanges() {
    return nodes.values().stream().mapToLong(it -> it.transport.routeChanges()).sum();
  }

  /// Whether a call is answered at once, by a handler that is told the true caller.
  private boolean reaches(NodeId from, NodeId to, Channel channel) {
    CompletableFuture<byte[]> answer = node(from).transport.call(to, channel, number(0), MINUTE);
    run(Duration.ofMillis(100));
    return answer.isDone()
        && !answer.isCompletedExceptionally()
        && ByteBuffer.wrap(answer.resultNow()).getInt() == from.value();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCutLinkIsBypassedWithinASecond(boolean bothWays) {
    start(3);
    network.cut(A, B);
    if (bothWays) {
      network.cut(B, A);
    }
    run(SECOND);
    assertThat(reaches(A, B, Channel.KV)).isTrue();
    assertThat(reaches(B, A, Channel.KV)).isTrue();
    assertThat(detours(A))
        .extracting(it -> it.to() + " " + it.via() + " " + it.cause())
        .containsExactly("n2 n3 silent");
    assertThat(node(C).transport.relayedMessages()).isPositive();
    network.heal();
    run(Duration.ofSeconds(4));
    assertThat(detours(A)).hasSize(1);
    run(Duration.ofSeconds(6));
    assertThat(routeChanges()).isEqualTo(4);
    relayMessages = 0;
    run(MINUTE);
    assertThat(relayMessages).as("probes on sound links").isZero();
  }

  @Test
  void aCallOnTheCutLinkFailsAsPossiblySent() {
    start(3);
    cut(A, B);
    CompletableFuture<byte[]> lost = node(A).transport.call(B, Channel.KV, number(1), MINUTE);
    within(SECOND, lost::isDone);
    assertThat(lost.exceptionNow())
        .isInstanceOfSatisfying(TransportException.class, it -> assertThat(it.sent()).isTrue());
  }

  /// Two seconds of direct messages arrive after the detour has begun, and some relayed ones after
  /// it has ended.
  @Test
  void aLaneKeepsItsOrderWhenTheRouteChanges() {
    start(3);
    set(A, C, delay(20, 20));
    set(A, B, delay(2_000, 2_000));
    int count = 4_000;
    for (int i = 0; i < count; i++) {
      node(A).transport.send(B, i % 2 == 0 ? Channel.KV : Channel.KV_CONTROL, number(i));
      run(Duration.ofMillis(5));
      if (i == 1_200) {
        assertThat(detours(A)).extracting(Detour::cause).containsExactly(Detour.Cause.SLOW);
        set(A, B, Link.LAN);
      }
    }
    assertThat(detours(A)).isEmpty();
    assertThat(node(B).received).isSorted().hasSizeBetween(count - 220, count - 50);
    assertThat(node(B).received).endsWith(count - 1);
  }

  @Test
  void distanceAndOverloadChangeNoRoute() {
    start(3);
    set(A, B, delay(30, 35));
    run(MINUTE);
    set(A, B, delay(120, 130));
    set(C, B, delay(120, 130));
    run(MINUTE);
    set(A, B, delay(50, 400));
    set(C, B, delay(50, 400));
    run(MINUTE.multipliedBy(3));
    set(A, B, delay(2_000, 2_000));
    set(C, B, delay(2_000, 2_000));
    run(MINUTE);
    network.heal();
    for (int i = 0; i < 100; i++) {
      node(B).scheduler.pause();
      run(Duration.ofMillis(random.nextInt(i % 10 == 0 ? 8_000 : 1_500)));
      node(B).scheduler.resume();
      run(Duration.ofMillis(random.nextInt(500)));
    }
    assertThat(routeChanges()).isZero();
    assertThat(relayMessages).as("the links were in doubt").isPositive();
  }

  @Test
  void aLinkThatFlapsKeepsItsDetour() {
    start(3);
    for (int i = 0; i < 60; i++) {
      cut(A, B);
      run(Duration.ofMillis(400));
      network.heal();
      run(Duration.ofMillis(400));
    }
    assertThat(node(A).transport.routeChanges()).isOne();
  }

  @Test
  void aLinkThatFailsAgainAndAgainMustBeGoodForLonger() {
    start(3);
    for (int i = 0; i < 20; i++) {
      cut(A, B);
      run(Duration.ofSeconds(2));
      network.heal();
      run(Duration.ofSeconds(12));
    }
    assertThat(node(A).transport.routeChanges()).as("after 5 s, 10 s and no more").isEqualTo(5);
    within(MINUTE, () -> detours(A).isEmpty());
  }

  @Test
  void twoCutsAndALostRelayAreBypassed() {
    start(5);
    cut(A, B);
    cut(A, C);
    run(SECOND);
    assertThat(reaches(A, B, Channel.KV) && reaches(C, A, Channel.KV)).isTrue();
    node(detours(A).getFirst().via()).scheduler.kill();
    CompletableFuture<byte[]> lost = node(A).transport.call(B, Channel.KV, number(1), MINUTE);
    run(SECOND);
    assertThat(lost).isCompletedExceptionally();
    assertThat(reaches(A, B, Channel.KV) && reaches(C, A, Channel.KV)).isTrue();
  }

  @Test
  void aMendedLinkIsTakenAtOnceWhenTheRelayFails() {
    start(3);
    cut(A, B);
    run(SECOND);
    network.heal();
    node(C).scheduler.kill();
    run(SECOND);
    assertThat(reaches(A, B, Channel.KV)).isTrue();
  }

  @Test
  void noDetourLeadsToADeadNode() {
    start(3);
    cut(A, B);
    run(SECOND);
    node(B).scheduler.kill();
    run(Duration.ofSeconds(4));
    assertThat(detours(A)).isEmpty();
    assertThat(detours(C)).isEmpty();
  }

  /// The target still takes the origin's direct messages for those of a route that it has left.
  @Test
  void anOriginThatRestartsIsHeardDirectly() {
    start(3);
    cut(A, B);
    run(SECOND);
    node(A).scheduler.kill();
    network.heal();
    nodes.put(A, new Member(A, 3));
    run(SECOND);
    assertThat(reaches(A, B, Channel.KV)).isTrue();
  }

  @Test
  void aRetiredNodeGetsNoDetour() {
    start(3);
    node(B).members.remove(A);
    cut(A, B);
    run(Duration.ofSeconds(5));
    assertThat(routeChanges()).isZero();
  }

  @Test
  void commandsOfAdministratorsAreNotRelayed() {
    start(3);
    cut(A, B);
    run(SECOND);
    assertThat(reaches(A, B, Channel.CLUSTER)).isFalse();
    byte[][] last = {{}};
    network.setListener((from, channel, payload) -> {
      if (from.equals(A) && channel == Channel.RELAY_KV) {
        last[0] = payload;
      }
    });
    assertThat(reaches(A, B, Channel.KV)).isTrue();
    byte[] command = last[0].clone();
    command[1] = (byte) (List.of(Channel.values()).indexOf(Channel.CLUSTER) + 1);
    assertThat(refusal(command)).contains("CLUSTER is not relayed");
    assertThat(node(B).received).hasSize(1);
  }

  @Test
  void anEnvelopeNeedsAnAdmittedOrigin() {
    start(3);
    cut(A, B);
    run(SECOND);
    byte[] ofAnotherProcess =
        ByteBuffer.allocate(30)
            .put((byte) 1)
            .put((byte) (List.of(Channel.values()).indexOf(Channel.KV) + 1))
            .putInt(A.value())
            .putInt(B.value())
            .putLong(7)
            .putInt(1)
            .putInt(1_000)
            .array();
    assertThat(refusal(ofAnotherProcess)).contains("n1 is not admitted");
    ofAnotherProcess[5] = 9;
    assertThat(refusal(ofAnotherProcess)).contains("one node only");
    assertThat(refusal(new byte[3])).contains("too short");
    assertThat(node(B).received).isEmpty();
  }

  private String refusal(byte[] envelope) {
    CompletableFuture<byte[]> answer = node(A).direct.call(C, Channel.RELAY_KV, envelope, SECOND);
    within(SECOND, answer::isDone);
    assertThat(answer).isCompletedExceptionally();
    return String.valueOf(answer.exceptionNow().getMessage());
  }
}
