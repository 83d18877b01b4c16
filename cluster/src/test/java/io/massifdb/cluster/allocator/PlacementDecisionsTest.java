package io.massifdb.cluster.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.cluster.placement.Spread;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.load.LoadSettings;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What the allocator makes of zones, load and disks. `-Dmassif.clusters=N` draws more.
class PlacementDecisionsTest {
  private static final int CLUSTERS = Integer.getInteger("massif.clusters", 60);

  private static List<NodeId> nodes(int... numbers) {
    return Arrays.stream(numbers).mapToObj(NodeId::new).toList();
  }

  private static Spread spread(GeneratedCluster cluster, Range range, Collection<NodeId> voters) {
    return Spread.of(range.placement(), voters.stream().map(cluster.localities::get).toList());
  }

  @Test
  void anyClusterComesToRestWhereNoVotersWouldDoBetter() {
    for (int seed = 0; seed < CLUSTERS; seed++) {
      GeneratedCluster cluster = GeneratedCluster.any(seed);
      try {
        cluster.settle(move -> judge(cluster, move));
        cluster.nodes.replaceAll((_, _) -> Health.LIVE);
        cluster.settle(move -> judge(cluster, move));
        cluster.ranges.values().forEach(range -> judge(cluster, range));
      } catch (AssertionError e) {
        throw new AssertionError(
            "seed " + seed + " " + cluster.nodes + " " + cluster.localities, e);
      }
    }
  }

  private static void judge(GeneratedCluster cluster, Move move) {
    Range range = cluster.ranges.get(move.range());
    if (move instanceof Move.Transfer transfer) {
      assertThat(range.voters()).contains(transfer.to());
      assertThat(cluster.nodes.get(transfer.to())).isEqualTo(Health.LIVE);
    } else if (move instanceof Move.Change change) {
      assertThat(change.wanted())
          .containsAnyElementsOf(range.voters())
          .hasSizeGreaterThanOrEqualTo(
              Math.min(range.voters().size(), range.placement().replicas()))
          .filteredOn(change::brings)
          .allMatch(node ->
              cluster.nodes.get(node) == Health.LIVE
                  && range.placement().admits(cluster.localities.get(node)));
      Spread before = spread(cluster, range, range.voters());
      boolean free =
          before.unmet() == 0
              && change.wanted().size() == range.voters().size()
              && range.voters().stream()
                  .noneMatch(node -> cluster.nodes.get(node).mustLoseReplicas());
      if (free && !before.fragile()) {
        assertThat(spread(cluster, range, change.wanted()).fragile()).as("%s", change).isFalse();
      }
    }
  }

  /// Against all sets of as many nodes.
  private static void judge(GeneratedCluster cluster, Range range) {
    Placement placement = range.placement();
    List<NodeId> admitted =
        cluster.nodes.keySet().stream()
            .filter(node -> placement.admits(cluster.localities.get(node)))
            .toList();
    if (admitted.size() < placement.replicas()) {
      return;
    }
    assertThat(range.voters()).hasSize(placement.replicas());
    Spread best =
        IntStream.range(0, 1 << admitted.size())
            .filter(bits -> Integer.bitCount(bits) == placement.replicas())
            .mapToObj(bits ->
                spread(
                    cluster,
                    range,
                    BitSet.valueOf(new long[] {bits}).stream().mapToObj(admitted::get).toList()))
            .min(Comparator.naturalOrder())
            .orElseThrow();
    assertThat(spread(cluster, range, range.voters())).as("%s", range).isEqualTo(best);
    int rank = placement.leaseRank(cluster.localities.get(range.leaseholder()));
    assertThat(range.voters())
        .allMatch(node -> placement.leaseRank(cluster.localities.get(node)) >= rank);
  }

  @Test
  void aHotRangeIsSplitAndSpreadAndNoiseMovesNothingForLong() {
    for (int seed = 0; seed < 10; seed++) {
      GeneratedCluster cluster = new GeneratedCluster(seed, 6, 3);
      cluster.add(nodes(1, 2, 3), Placement.DEFAULT, 0, 40_000 + 7_000 * seed, null);
      for (int i = 0; i < 30; i++) {
        cluster.add(nodes(1, 2, 3), Placement.DEFAULT, 0, cluster.random.nextInt(50), null);
      }
      cluster.settle(_ -> {});
      Loads loads = new Loads(cluster.view());
      double mean = cluster.nodes.keySet().stream().mapToDouble(loads::of).average().orElseThrow();
      assertThat(cluster.nodes.keySet()).allMatch(node -> loads.of(node) < 1.3 * mean);

      cluster.noise = 0.05;
      for (int round = 0; round < 200; round++) {
        List<Move> moves = cluster.decide();
        assertThat(round < 100 || moves.isEmpty()).as("seed %s: %s", seed, moves).isTrue();
        moves.forEach(cluster::carryOut);
      }
    }
  }

  @Test
  void anEvenLoadAndThatOfOneGatewayAreLeftAlone() {
    GeneratedCluster even = new GeneratedCluster(1, 3, 1);
    Stream.of(nodes(1, 2, 3), nodes(2, 3, 1), nodes(3, 1, 2))
        .forEach(voters -> even.add(voters, Placement.DEFAULT, 0, 20_000, null));
    assertThat(even.decide()).isEmpty();

    GeneratedCluster near = new GeneratedCluster(1, 3, 1);
    near.add(nodes(1, 2, 3), Placement.DEFAULT, 0, 20_000, new NodeId(1));
    assertThat(near.decide()).isEmpty();
  }

  @Test
  void nodesOfOneHostBalanceLoadOnlyIfAsked() {
    ClusterSettings settings = ClusterSettings.standalone();
    assertThat(Thresholds.of(settings, 1).byLoad()).isFalse();
    settings.override(LoadSettings.SPLIT_LOAD, 100L);
    assertThat(Thresholds.of(settings, 1).byLoad()).isTrue();
    settings.override(Thresholds.BALANCE_LOAD, "off");
    assertThat(Thresholds.of(settings, 2).byLoad()).isFalse();
  }

  @Test
  void aDiskThatFillsUpShedsReplicasWhateverTheirNumbersSay() {
    GeneratedCluster cluster = new GeneratedCluster(1, 6, 3);
    for (int i = 0; i < 40; i++) {
      cluster.add(
          i % 2 == 0 ? nodes(1, 2, 3) : nodes(4, 5, 6), Placement.DEFAULT, 50 << 20, 0, null);
    }
    cluster.foreignBytes.put(new NodeId(1), 2_400L << 20);
    assertThat(cluster.used(new NodeId(1))).isGreaterThan(0.8);
    cluster.settle(_ -> {});
    assertThat(cluster.used(new NodeId(1))).isBetween(0.65, 0.7);
    assertThat(cluster.ranges.values())
        .noneMatch(range -> spread(cluster, range, range.voters()).fragile());
  }

  @Test
  void aLeavingNodeWaitsForItsSilentNeighbourRatherThanGiveAZoneTheMajority() {
    GeneratedCluster cluster = new GeneratedCluster(1, 6, 3);
    cluster.add(nodes(2, 3, 1), Placement.DEFAULT, 0, 0, null);
    cluster.nodes.put(new NodeId(1), Health.LEAVING);
    cluster.nodes.put(new NodeId(4), Health.SILENT);
    assertThat(cluster.decide()).isEmpty();
    cluster.nodes.put(new NodeId(4), Health.LIVE);
    cluster.settle(_ -> {});
    assertThat(cluster.ranges.get(2L).voters()).containsExactlyInAnyOrderElementsOf(nodes(2, 3, 4));
  }

  @Test
  void aDeadZoneIsReplacedAndGetsItsReplicasBack() {
    GeneratedCluster cluster = new GeneratedCluster(1, 6, 3);
    cluster.add(nodes(2, 3, 1), Placement.DEFAULT, 0, 0, null);
    nodes(1, 4).forEach(node -> cluster.nodes.put(node, Health.DEAD));
    cluster.settle(_ -> {});
    assertThat(cluster.ranges.get(2L).voters()).hasSize(3).doesNotContainAnyElementsOf(nodes(1, 4));
    cluster.nodes.replaceAll((_, _) -> Health.LIVE);
    cluster.settle(_ -> {});
    assertThat(cluster.ranges.get(2L).voters()).containsAnyElementsOf(nodes(1, 4));
  }
}
