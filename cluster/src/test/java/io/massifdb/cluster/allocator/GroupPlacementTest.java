package io.massifdb.cluster.allocator;

import static io.massifdb.cluster.allocator.SteadyDatabase.pick;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.allocator.TenantCluster.Clients;
import io.massifdb.cluster.allocator.TenantCluster.Tenant;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Where tenant groups go, and that they stay there. `-Dmassif.loads=N` draws more loads.
@Tag("slow")
class GroupPlacementTest {
  private static final int LOADS = Integer.getInteger("massif.loads", 7);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration REST = Duration.ofMinutes(5);

  private static TenantCluster settled(int nodes, int tenants, double rate, Clients clients) {
    TenantCluster cluster = new TenantCluster(1, nodes);
    cluster.addTenants(tenants, rate);
    cluster.tenants.forEach(it -> it.clients = clients);
    cluster.runFor(MINUTE.multipliedBy(2));
    return cluster;
  }

  @ParameterizedTest
  @CsvSource({"3, 1, 100", "9, 1, 2", "9, 2, 2", "9, 4, 100", "27, 1, 100", "18, 2, 5"})
  void equalTenantsSpreadEvenlyAndSpareTheOracle(int nodes, int each, double rate) {
    TenantCluster cluster = settled(nodes, nodes * each, rate, Clients.FOLLOWING);

    assertThat(cluster.leases()).containsOnly((long) each);
    for (NodeDescriptor node : cluster.members) {
      assertThat(cluster.followers(node.id())).isLessThanOrEqualTo(3L * each);
    }
    if (nodes > 3) {
      assertThat(cluster.followers(cluster.oracle())).isLessThan(2L * each);
    }
    assertThat(cluster.moves)
        .allMatch(it ->
            !(it instanceof Move.Split split) || split.keys().stream().allMatch(GroupKeys::isEdge));
    assertThat(cluster.runFor(REST)).isEmpty();
  }

  @Test
  void theOraclesNodeOfALargeClusterGetsFewerGroups() {
    TenantCluster cluster = settled(27, 27 * 6, 20, Clients.FOLLOWING);
    assertThat(cluster.leases().get(cluster.oracle().value() - 1)).isLessThan(6);
    assertThat(cluster.leases()).allMatch(it -> it <= 7);
  }

  /// No node is overloaded by a seventh of its load.
  @ParameterizedTest
  @EnumSource
  void aNewNodeGetsItsShare(Clients clients) {
    TenantCluster cluster = settled(6, 28, 20, clients);
    cluster.runFor(REST);
    NodeId added = cluster.addNode(Locality.NONE);
    cluster.runFor(MINUTE);

    assertThat(cluster.leases()).containsOnly(4L);
    assertThat(cluster.followers(added)).isBetween(6L, 10L);
    assertThat(cluster.runFor(REST)).isEmpty();
  }

  @Test
  void groupsTradePlacesToReachTheirGateways() {
    TenantCluster cluster = settled(9, 9, 10, Clients.FOLLOWING);
    for (Tenant tenant : cluster.tenants) {
      tenant.clients = Clients.TIED;
      tenant.gateway = new NodeId(cluster.rangeOf(tenant).leaseholder.value() % 9 + 1);
    }
    cluster.runFor(MINUTE.multipliedBy(2));

    assertThat(cluster.tenants).allMatch(it -> cluster.rangeOf(it).leaseholder.equals(it.gateway));
    assertThat(cluster.runFor(REST)).isEmpty();
  }

  @Test
  void aGroupStaysInTheRegionOfItsClients() {
    TenantCluster cluster = settled(3, 6, 20, Clients.TIED);
    cluster.addNode(new Locality("far", ""));
    cluster.addNode(new Locality("far", ""));
    cluster.runFor(REST);
    assertThat(cluster.leases()).containsExactly(2L, 2L, 2L, 0L, 0L);
  }

  /// The gateway of a group that has just moved is in doubt for some rounds.
  @ParameterizedTest
  @ValueSource(ints = {6, 7, 13})
  void aGroupThatHasLeftItsGatewayGoesOnToNoOtherRegion(int tenants) {
    TenantCluster cluster = new TenantCluster(1, 3);
    List<NodeId> far =
        List.of(cluster.addNode(new Locality("far", "")), cluster.addNode(new Locality("far", "")));
    cluster.addTenants(tenants, 20);
    cluster.tenants.forEach(it -> it.clients = Clients.TIED);
    cluster.runFor(REST);

    assertThat(cluster.tenants.stream().flatMap(it -> it.leaseholders.stream()).distinct())
        .as("%s", cluster.moves)
        .doesNotContainAnyElementsOf(far);
    assertThat(cluster.runFor(REST)).isEmpty();
  }

  @Test
  void manySmallTenantsShareRanges() {
    TenantCluster cluster = settled(4, 1_000, 0.5, Clients.SPREAD);
    assertThat(cluster.ranges()).isBetween(16, 2 + 4 * 16);
    assertThat(cluster.leases()).allMatch(it -> it > 200 && it < 300);
  }

  @Test
  void idleTenantsAndTheSettingOffSplitNothing() {
    assertThat(settled(3, 6, 0.001, Clients.SPREAD).moves).isEmpty();

    TenantCluster off = new TenantCluster(1, 3);
    off.settings.override(Thresholds.BALANCE_LOAD, "off");
    off.addTenants(6, 100);
    off.runFor(MINUTE);
    assertThat(off.ranges()).isEqualTo(2);
  }

  @Test
  void theRangesOfALargeGroupMoveTogether() {
    TenantCluster cluster = new TenantCluster(1, 5);
    for (int group = 1; group <= 5; group++) {
      for (int part = 1; part <= 3; part++) {
        cluster.tenants.add(new Tenant(group, part, 10));
        cluster.split(part == 1 ? GroupKeys.span(group).start() : cluster.tenants.getLast().key);
      }
    }
    cluster.runFor(MINUTE.multipliedBy(2));

    assertThat(cluster.leases()).containsOnly(3L);
    assertThat(
            cluster.tenants.stream()
                .map(it -> it.group + " " + cluster.rangeOf(it).leaseholder)
                .distinct())
        .hasSize(5);
    assertThat(cluster.runFor(REST)).isEmpty();
  }

  @Test
  void aGroupThatOutgrowsANodeSpreadsItsRanges() {
    TenantCluster cluster = new TenantCluster(1, 3);
    cluster.settings.override(Thresholds.BALANCE_LOAD, "on");
    for (int part = 1; part <= 3; part++) {
      cluster.tenants.add(new Tenant(1, part, 100));
      cluster.split(part == 1 ? GroupKeys.span(1).start() : cluster.tenants.getLast().key);
    }
    cluster.runFor(MINUTE);
    assertThat(cluster.leases()).containsOnly(1L);
  }

  /// All tenants send the same requests, so only the nodes' processor time shows the costly one.
  @Test
  void aTenantWithCostlySqlGetsFewerNeighbours() {
    TenantCluster cluster = settled(4, 16, 50, Clients.FOLLOWING);
    cluster.tenants.forEach(it -> it.processorUse = 0.1 / 50);
    assertThat(cluster.runFor(REST)).isEmpty();

    Tenant costly = cluster.tenants.getFirst();
    costly.processorUse *= 6;
    cluster.runFor(REST.multipliedBy(2));
    assertThat(cluster.leases().get(cluster.rangeOf(costly).leaseholder.value() - 1)).isLessThan(4);
    assertThat(cluster.runFor(REST)).isEmpty();
  }

  @Test
  void aBurstAndAChangeOfAllRatesMoveNothing() {
    TenantCluster cluster = settled(5, 15, 20, Clients.FOLLOWING);
    cluster.runFor(REST);
    int before = cluster.moves.size();
    cluster.tenants.getFirst().transactions *= 4;
    cluster.runFor(Duration.ofSeconds(3));
    for (double rate : new double[] {20, 200, 5, 0, 20}) {
      cluster.tenants.forEach(it -> it.transactions = rate);
      cluster.runFor(MINUTE.multipliedBy(2));
    }
    assertThat(cluster.moves.subList(before, cluster.moves.size())).isEmpty();
  }

  @Test
  void aTenantThatGrowsGetsRoom() {
    TenantCluster cluster = settled(5, 15, 20, Clients.FOLLOWING);
    cluster.runFor(REST);
    Tenant grown = cluster.tenants.getFirst();
    grown.transactions *= 5;
    cluster.runFor(MINUTE.multipliedBy(2));
    assertThat(cluster.leases().get(cluster.rangeOf(grown).leaseholder.value() - 1)).isEqualTo(1);
  }

  @Test
  void noReplicaMovesWhileANodeIsSilent() {
    TenantCluster cluster = settled(6, 24, 20, Clients.FOLLOWING);
    NodeId lost = new NodeId(6);
    cluster.silent.add(lost);
    for (Tenant tenant : cluster.tenants) {
      TenantCluster.Span range = cluster.rangeOf(tenant);
      if (range.leaseholder.equals(lost)) {
        cluster.lead(range, range.voters.stream().sorted().findFirst().orElseThrow());
      }
    }
    assertThat(cluster.runFor(MINUTE)).noneMatch(Move.Change.class::isInstance);
    cluster.silent.clear();
    cluster.runFor(MINUTE);
    assertThat(cluster.leases()).containsOnly(4L);
  }

  @Test
  void everySteadyLoadComesToRest() {
    List<String> restless = new ArrayList<>();
    for (int seed = 0; seed < LOADS; seed++) {
      TenantCluster cluster = drawn(seed);
      assertThat(cluster.runFor(Duration.ofMinutes(10))).isNotEmpty();
      List<Move> late = cluster.runFor(Duration.ofMinutes(20));
      if (!late.isEmpty()) {
        restless.add(
            "%nseed %d: %d late moves, first %s".formatted(seed, late.size(), late.getFirst()));
      }
    }
    assertThat(restless).isEmpty();
  }

  private static TenantCluster drawn(int seed) {
    int nodes = 3 + seed % 7;
    TenantCluster cluster = new TenantCluster(seed, nodes);
    Random random = cluster.random;
    cluster.addTenants(2 + random.nextInt(5 * nodes), pick(List.of(2.0, 10.0, 100.0), random));
    double skew = pick(List.of(0.0, 0.2, 1.0), random);
    double gain = pick(List.of(1.0, 2.0), random);
    List<Clients> kinds =
        random.nextBoolean()
            ? List.of(Clients.values())
            : List.of(pick(List.of(Clients.values()), random));
    int gateways = 1 + random.nextInt(nodes);
    for (Tenant tenant : cluster.tenants) {
      tenant.transactions *= Math.exp(skew * random.nextGaussian());
      tenant.gain = gain;
      tenant.clients = pick(kinds, random);
      tenant.gateway = new NodeId(1 + random.nextInt(gateways));
    }
    return cluster;
  }
}
