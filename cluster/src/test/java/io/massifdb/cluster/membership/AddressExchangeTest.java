package io.massifdb.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDisk;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.SimulatedTransport;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Five nodes that have no registry find each other, in virtual time.
class AddressExchangeTest {
  private static final List<NodeDescriptor> FOUNDERS =
      IntStream.rangeClosed(1, 5).mapToObj(it -> descriptor(it, "old" + it)).toList();

  private final SeededRandom random = new SeededRandom(1);
  private final Timeline timeline = new Timeline(random.split("timeline"));
  private final SimulatedNetwork network = new SimulatedNetwork(timeline, random.split("network"));
  private final List<Machine> machines = new ArrayList<>();

  private static NodeDescriptor descriptor(int number, String host) {
    return new NodeDescriptor(new NodeId(number), host, "sql@" + host, "http@" + host, "0");
  }

  /// Its place in the network is not its node's number, so that two machines can be one node.
  private final class Machine {
    final NodeId place = new NodeId(100 + machines.size());
    final SimulatedDisk disk = new SimulatedDisk();
    final Identity identity;
    SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "off");
    NodeAddresses addresses = new NodeAddresses();
    String address = "";
    String stopped = "";
    Runnable farewell = () -> {};

    Machine(String clusterId, int number) {
      this(new Identity(clusterId, new NodeId(number), FOUNDERS));
    }

    Machine(Identity identity) {
      this.identity = identity;
      machines.add(this);
    }

    SimulatedTransport boot(String at) {
      address = at;
      stopped = "";
      scheduler = new SimulatedScheduler(timeline, at);
      network.listen(at, place);
      return network.join(place, scheduler, new VirtualClock(timeline, scheduler));
    }

    void start(String at, String... join) {
      SimulatedTransport transport = boot(at);
      addresses = new NodeAddresses();
      AddressExchange exchange =
          new AddressExchange(
              new ByAddress(transport, addresses),
              (to, _, payload, timeout) -> transport.probe(to, payload, timeout),
              addresses,
              disk,
              new VirtualClock(timeline, scheduler),
              List.of(join));
      farewell =
          () -> {
            exchange.close();
            exchange.takeLeave();
          };
      transport.register(
          Channel.CLUSTER,
          (_, payload, reply) -> {
            var request = (ClusterRequest.Exchange) ClusterMessageCodec.decodeRequest(payload);
            reply.ok(ClusterMessageCodec.encode(exchange.answer(request)));
          });
      scheduler.spawn(
          "start",
          () -> {
            try {
              exchange.prepare(identity, descriptor(identity.self().value(), at));
              var _ = exchange.claim(random);
              exchange.start(scheduler, Map::of, reason -> stopped = reason);
            } catch (IOException | InterruptedException | IllegalStateException e) {
              stopped = e.getMessage();
            }
          });
    }

    void stop() {
      scheduler.kill();
      network.release(address);
    }

    void stopInOrder() {
      scheduler.spawn("stop", farewell);
      timeline.runFor(Duration.ofMillis(1100));
      stop();
    }

    Machine copy() throws IOException {
      Machine copy = new Machine(identity);
      for (String name : List.of("addresses", "ages")) {
        if (disk.exists(name)) {
          new ReplyFile(copy.disk, name).write(new ReplyFile(disk, name).read());
        }
      }
      return copy;
    }
  }

  private record ByAddress(SimulatedTransport real, NodeAddresses book) implements Transport {
    @Override
    public CompletableFuture<byte[]> call(
        NodeId to, Channel channel, byte[] payload, Duration timeout) {
      return real.probe(book.rpcAddress(to).orElseThrow(), payload, timeout);
    }

    @Override
    public NodeId self() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void register(Channel channel, Handler handler) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void send(NodeId to, Channel channel, byte[] payload) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  @BeforeEach
  void found() {
    FOUNDERS.forEach(it -> new Machine("c", it.id().value()).start(it.rpcAddress()));
    assertAllKnow("old1", "old2", "old3", "old4", "old5");
  }

  @AfterEach
  void stopAll() {
    machines.forEach(Machine::stop);
  }

  private Machine node(int number) {
    return machines.get(number - 1);
  }

  private void settle() {
    timeline.runFor(Duration.ofSeconds(12));
  }

  private void assertAllKnow(String... hosts) {
    settle();
    for (int number = 1; number <= hosts.length; number++) {
      assertKnows(node(number), hosts);
    }
  }

  private static void assertKnows(Machine machine, String... hosts) {
    assertThat(machine.stopped).isEmpty();
    assertThat(machine.addresses.all())
        .extracting(it -> it.inGeneration(0))
        .isEqualTo(
            IntStream.range(0, hosts.length)
                .mapToObj(it -> descriptor(it + 1, hosts[it]))
                .toList());
    assertThat(FOUNDERS)
        .extracting(it -> machine.addresses.rpcAddress(it.id()).orElse("none"))
        .containsExactly(hosts);
  }

  @Test
  void allMoveAndEachKnowsOnlyItsNeighbour() {
    stopAll();
    for (int number = 5; number >= 1; number--) {
      node(number).start("new" + number, "new" + Math.max(1, number - 1));
      settle();
    }
    assertAllKnow("new1", "new2", "new3", "new4", "new5");

    stopAll();
    IntStream.rangeClosed(1, 5).forEach(it -> node(it).start("new" + it, "old1", "old2"));
    assertAllKnow("new1", "new2", "new3", "new4", "new5");
  }

  @Test
  void nodesThatTakeEachOthersAddressesNeedNoJoinList() {
    stopAll();
    IntStream.rangeClosed(1, 5).forEach(it -> node(it).start("old" + (it % 5 + 1)));
    assertAllKnow("old2", "old3", "old4", "old5", "old1");
  }

  @Test
  void aNodeOwnsTheAddressOfALaterOneThatIsDown() {
    node(2).stop();
    node(3).stop();
    node(2).start("old3");
    settle();
    assertThat(node(1).addresses.rpcAddress(new NodeId(2))).contains("old3");
    assertThat(node(1).addresses.rpcAddress(new NodeId(3))).isEmpty();
  }

  @Test
  void neitherANodeThatWasAwayNorTheRegistryBringsBackAnAddress() {
    node(2).stop();
    node(2).start("between");
    settle();
    List<NodeDescriptor> outdated = node(5).addresses.all();
    node(5).stop();
    node(2).stop();
    node(2).start("old2");
    settle();
    node(5).start("old5");
    assertAllKnow("old1", "old2", "old3", "old4", "old5");
    node(1).addresses.learn(outdated);
    node(1).addresses.learn(List.of(descriptor(2, "unnumbered")));
    assertKnows(node(1), "old1", "old2", "old3", "old4", "old5");
  }

  @Test
  void aNodeOfAnotherClusterAtAFormerAddressIsNoMember() {
    stopAll();
    Machine stranger = new Machine("other", 2);
    stranger.start("old2", "new1");
    IntStream.rangeClosed(1, 5).forEach(it -> node(it).start("new" + it, "old2", "new1"));
    assertAllKnow("new1", "new2", "new3", "new4", "new5");
    assertKnows(stranger, "old1", "old2", "old3", "old4", "old5");
  }

  @Test
  void aCopyDoesNotStartBesideItsOriginalHoweverOftenItTries() throws IOException {
    Machine copy = node(2).copy();
    for (int attempt = 0; attempt < 2; attempt++) {
      copy.start("copy");
      assertAllKnow("old1", "old2", "old3", "old4", "old5");
      assertThat(copy.stopped).contains("node 2 of this cluster already runs at old2");
      copy.stop();
    }
  }

  @Test
  void aCopyOfARunningNodeStopsAlthoughItsOriginalIsGone() throws IOException {
    Machine copy = node(2).copy();
    settle();
    node(2).stop();
    for (String address : List.of("old2", "elsewhere")) {
      copy.start(address);
      settle();
      assertThat(copy.stopped).contains("outdated copy", "node 2 has run on");
      assertThat(node(1).addresses.isOutdated(new NodeId(2), copy.addresses.ageAtStart()))
          .isEqualTo(address.equals("old2"));
      copy.stop();
    }
    node(2).start("old2");
    assertAllKnow("old1", "old2", "old3", "old4", "old5");
    assertThat(node(1).addresses.isOutdated(new NodeId(2), node(2).addresses.ageAtStart()))
        .isFalse();
  }

  @Test
  void anOrderlyStopOutdatesEvenACopyOfTheLastMoment() throws IOException {
    node(5).stop();
    for (int millis = 0; millis < 6000; millis += 500) {
      timeline.runFor(Duration.ofMillis(millis));
      Machine copy = node(2).copy();
      node(2).stopInOrder();
      copy.start("old2");
      settle();
      assertThat(copy.stopped).contains("node 2 has run on");
      copy.stop();
      node(2).start("old2");
      settle();
      assertThat(node(2).stopped).isEmpty();
    }
  }

  @Test
  void aCopyGainsNothingByStoppingInOrderAlone() throws IOException {
    Machine copy = node(2).copy();
    node(2).stopInOrder();
    settle();
    stopAll();
    for (int start = 0; start < 3; start++) {
      copy.start("old2");
      settle();
      copy.stopInOrder();
    }
    node(1).start("old1");
    copy.start("old2");
    settle();
    assertThat(copy.stopped).contains("node 2 has run on");
  }

  @Test
  void oneShortRunOutdatesACopyOfAStoppedNode() throws IOException {
    node(2).stop();
    Machine copy = node(2).copy();
    node(2).start("old2");
    timeline.runFor(Duration.ofMillis(500));
    node(2).stop();
    copy.start("old2");
    settle();
    assertThat(copy.stopped).contains("node 2 has run on");
  }

  @Test
  void aCopyThatStartsFirstNeitherCatchesUpNorOustsItsOriginal() throws IOException {
    Machine copy = node(2).copy();
    settle();
    settle();
    stopAll();
    for (int start = 0; start < 3; start++) {
      copy.stop();
      copy.start("copy", "old1");
      timeline.runFor(Duration.ofMinutes(1));
      assertThat(copy.stopped).isEmpty();
    }
    node(1).start("old1");
    settle();
    assertThat(copy.stopped).contains("node 2 has run on");
    copy.stop();
    IntStream.rangeClosed(2, 5).forEach(it -> node(it).start("old" + it));
    assertAllKnow("old1", "old2", "old3", "old4", "old5");
  }

  @Test
  void copiesOfAllNodesFromOneMomentRun() throws IOException {
    List<Machine> copies = new ArrayList<>();
    for (int number = 1; number <= 5; number++) {
      copies.add(node(number).copy());
    }
    settle();
    stopAll();
    copies.forEach(it -> it.start("old" + it.identity.self().value()));
    settle();
    copies.forEach(it -> assertKnows(it, "old1", "old2", "old3", "old4", "old5"));
  }

  @Test
  void aCopyOfASingleNodeRunsBesideItUnlessItWouldCallIt() throws IOException {
    Machine single =
        new Machine(new Identity("s", new NodeId(1), List.of(descriptor(1, "single"))));
    single.start("single");
    settle();
    Machine trial = single.copy();
    Machine joining = single.copy();
    trial.start("trial");
    joining.start("joining", "single");
    settle();
    assertThat(single.stopped).isEmpty();
    assertThat(trial.stopped).isEmpty();
    assertThat(trial.addresses.rpcAddress(new NodeId(1))).contains("trial");
    assertThat(joining.stopped).contains("already runs at single");
  }

  @Test
  void anOutdatedCopyStopsAtTheFormerAddressAndAtAnyOther() throws IOException {
    Machine copy = node(2).copy();
    node(2).stop();
    node(2).start("new2");
    settle();
    copy.start("old2");
    assertAllKnow("old1", "new2", "old3", "old4", "old5");
    assertThat(copy.stopped).contains("outdated copy", "new2");

    copy.stop();
    node(2).stop();
    copy.start("copy");
    settle();
    assertThat(copy.stopped).contains("outdated copy", "new2");
    assertKnows(node(1), "old1", "new2", "old3", "old4", "old5");
  }
}
