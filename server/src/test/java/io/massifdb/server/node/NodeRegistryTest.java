package io.massifdb.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.membership.InitialRanges;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.testkit.InMemoryEntries;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDisk;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Who gets which number, above all who comes back with an empty directory.
class NodeRegistryTest {
  private static final List<NodeDescriptor> FOUNDERS = List.of(node(1), node(2), node(3));

  private final InMemoryEntries entries = new InMemoryEntries();
  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final NodeAddresses addresses = new NodeAddresses();
  private final SimulatedDisk disk = new SimulatedDisk();
  private final NodeRegistry registry = registryOf(node(1));

  private static NodeDescriptor node(int number) {
    return node(number, "host" + number + ":1");
  }

  private static NodeDescriptor node(int number, String address) {
    return new NodeDescriptor(new NodeId(number), address, "sql", "http", "0");
  }

  private NodeRegistry registryOf(NodeDescriptor self) {
    RangeDescriptor system = InitialRanges.of(FOUNDERS).getFirst();
    SimulatedScheduler scheduler = new SimulatedScheduler(timeline, self.id().toString());
    VirtualClock clock = new VirtualClock(timeline, scheduler);
    return new NodeRegistry(
        new MetaEntries(entries),
        addresses,
        self,
        FOUNDERS,
        clock,
        new KnownClusterFile(disk),
        () -> system);
  }

  /// The node starts, as far as the registry is concerned.
  private void start(NodeDescriptor self) {
    SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "start of " + self.id());
    registryOf(self).start(scheduler);
    timeline.runFor(Duration.ofMillis(10));
    scheduler.kill();
  }

  private int admit(String address) {
    return registry.admit(node(0, address), _ -> true).orElseThrow().id().value();
  }

  @Test
  void numbersOfFoundersThatHaveNotComeYetAreNotGivenAway() {
    start(node(1));
    assertThat(admit("new:1")).isEqualTo(4);
    assertThat(admit("other:1")).isEqualTo(5);
  }

  @Test
  void whoAsksAgainBeforeItEverStartedKeepsItsNumber() {
    assertThat(admit("new:1")).isEqualTo(4);
    assertThat(admit("new:1")).isEqualTo(4);
  }

  @Test
  void aFounderThatMissedTheBeginningIsTheFounder() {
    start(node(1));
    assertThat(admit("host3:1")).isEqualTo(3);
  }

  @Test
  void whoStartedOnceAndIsFreshAgainIsAnotherNode() {
    FOUNDERS.forEach(this::start);
    assertThat(admit("host3:1")).isEqualTo(4);
    assertThat(registry.standings()).containsEntry(new NodeId(3), NodeStanding.RETIRED);
    assertThat(addresses.rpcAddress(new NodeId(3))).isEmpty();
    assertThat(addresses.rpcAddress(new NodeId(4))).contains("host3:1");
    start(node(4, "host3:1"));
    assertThat(admit("host3:1")).isEqualTo(5);
  }

  /// It became a founder by another way while its request was under way.
  @Test
  void aLateRequestOfANodeThatRunsRetiresNobody() {
    FOUNDERS.forEach(this::start);
    assertThat(registry.admit(node(0, "host3:1"), _ -> false)).isEmpty();
    registry.setStanding(new NodeId(1), NodeStanding.ACTIVE);
    assertThat(registry.standings()).containsEntry(new NodeId(3), NodeStanding.ACTIVE);
    assertThat(addresses.rpcAddress(new NodeId(3))).contains("host3:1");
  }

  @Test
  void aNodeThatHasMovedAndNotRegisteredItIsNotRetiredForItsFormerAddress() {
    FOUNDERS.forEach(this::start);
    addresses.learn(List.of(node(3, "elsewhere:1").inGeneration(1)));
    assertThat(admit("host3:1")).isEqualTo(4);
    assertThat(registry.standings()).containsEntry(new NodeId(3), NodeStanding.ACTIVE);
    assertThat(addresses.rpcAddress(new NodeId(3))).contains("elsewhere:1");
  }

  @Test
  void aFounderThatHasOnlyToldItsAddressHasStartedToo() {
    start(node(1));
    addresses.learn(List.of(node(3).inGeneration(1)));
    assertThat(admit("host3:1")).isEqualTo(4);
  }

  @Test
  void whatWasReadIsThereAtTheNextStart() {
    FOUNDERS.forEach(this::start);
    admit("new:1");
    assertThat(registryOf(node(1)).known().members()).hasSize(4);
    assertThat(registryOf(node(1)).known().systemRange()).isNotNull();
  }

  @Test
  void aNodeThatIsToGoStaysSoOverARestart() {
    FOUNDERS.forEach(this::start);
    registry.setStanding(new NodeId(2), NodeStanding.DECOMMISSIONING);
    start(node(2));
    registry.setStanding(new NodeId(1), NodeStanding.ACTIVE);
    assertThat(registry.standings()).containsEntry(new NodeId(2), NodeStanding.DECOMMISSIONING);
  }
}
