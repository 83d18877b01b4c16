package io.massifdb.cluster.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.rangestore.load.RangeLoad;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// When replicas move for their counts. Nodes 1 to 3 hold all ranges, and node 4 none.
class DeciderTest {
  private static final List<NodeId> VOTERS = IntStream.of(1, 2, 3).mapToObj(NodeId::new).toList();
  private static final List<NodeDescriptor> MEMBERS =
      IntStream.of(1, 2, 3, 4)
          .mapToObj(it -> new NodeDescriptor(new NodeId(it), "", "", "", ""))
          .toList();

  private final Decider decider =
      new Decider(
          AllocatorSettings.DEFAULT,
          new AllocatorInputs(
              () -> SpanPlacements.DEFAULT, ClusterSettings.standalone(), () -> 4, 2, _ -> "shop"));

  @Test
  void anIdleClusterIsBalancedFromTheSecondRound() {
    assertThat(firstChange(RangeLoad.NONE, 0)).isEqualTo(3);
  }

  @Test
  void aNewAllocatorFirstLooksForTheHomesOfABusyCluster() {
    RangeLoad busy =
        new RangeLoad(
            10,
            10,
            MeteredRange.key(1),
            false,
            null,
            new TreeMap<>(Map.of(VOTERS.getFirst(), 20f)),
            0,
            0,
            new TreeMap<>());
    assertThat(firstChange(busy, 0)).isEqualTo(30);
  }

  @Test
  void replicasStayForAWhileAfterANodeWasSilent() {
    assertThat(firstChange(RangeLoad.NONE, 60)).isEqualTo(90);
  }

  /// Returns the second of the first round that moves a replica.
  ///
  /// @param silentUntil the second of the last round in which node 2 does not answer; 0 for none
  private int firstChange(RangeLoad load, int silentUntil) {
    List<RangeReport> ranges =
        LongStream.rangeClosed(1, 12)
            .mapToObj(id ->
                new RangeReport(
                    id,
                    MeteredRange.key(id),
                    MeteredRange.key(id + 1),
                    VOTERS,
                    List.of(),
                    VOTERS.getFirst(),
                    1_000,
                    0,
                    null,
                    load))
            .toList();
    for (int second = 0; second < 300; second += 3) {
      List<NodeId> silent =
          silentUntil > 0 && second <= silentUntil ? List.of(VOTERS.get(1)) : List.of();
      Decider.Outcome outcome =
          decider.round(
              new StatusReport(MEMBERS, ranges, silent, Map.of(), List.of(), Map.of()),
              SpanPlacements.DEFAULT,
              _ -> false,
              new OracleDemand(),
              Map.of(),
              Duration.ofSeconds(second).toNanos());
      if (outcome.moves().stream().anyMatch(Move.Change.class::isInstance)) {
        return second;
      }
    }
    throw new AssertionError("no replica has moved");
  }
}
