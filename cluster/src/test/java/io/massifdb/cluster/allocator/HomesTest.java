package io.massifdb.cluster.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.allocator.ClusterView.Health;
import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.placement.Placement;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The first round of an allocator, which knows nothing of its predecessor's choices.
class HomesTest {
  private static final NodeId HOME = new NodeId(1);
  private static final long ORACLE = RangeId.SYSTEM.value();
  private static final HomeChoice.Limits LIMITS = new HomeChoice.Limits(10_000, Duration.ZERO);

  @Test
  void aNewAllocatorLeavesTheOracleAtAHomeWithTooManyReplicas() {
    List<Range> ranges = new ArrayList<>(List.of(range(ORACLE, 0)));
    UnitLoad use = new UnitLoad();
    for (long id = 101; id <= 106; id++) {
      ranges.add(range(id, 20));
      use.add(ranges.getLast(), Map.of(HOME, 20f), true);
    }
    ClusterView view = view(ranges);

    Homes.Decision decision = new Homes().round(view, Map.of("shop", use), LIMITS, 0);
    List<Move> moves =
        Allocation.decide(
            view.withAims(decision.ofRanges(), null, decision.together()),
            AllocatorSettings.DEFAULT,
            Map.of());

    assertThat(moves)
        .isNotEmpty()
        .allSatisfy(move -> assertThat(((Move.Change) move).wanted()).contains(HOME));
  }

  @Test
  void aHomeKeepsItsReplicaOfTheSystemRangeBeforeTheOracleFollows() {
    NodeId other = new NodeId(2);
    List<Range> ranges = new ArrayList<>(List.of(range(ORACLE, 0, other)));
    Map<Long, Homes.Home> homes = new TreeMap<>();
    for (long id = 101; id <= 106; id++) {
      ranges.add(range(id, 20));
      homes.put(id, new Homes.Home(HOME, true));
    }

    List<Move> moves =
        Allocation.decide(
            view(ranges).withAims(homes, null, homes.keySet()),
            AllocatorSettings.DEFAULT,
            Map.of());

    assertThat(moves)
        .isNotEmpty()
        .allSatisfy(move -> assertThat(((Move.Change) move).wanted()).contains(HOME));
  }

  private static Range range(long id, double load) {
    return range(id, load, HOME);
  }

  private static Range range(long id, double load, NodeId leaseholder) {
    return new Range(
        id,
        new Key(new byte[] {4, (byte) id}),
        IntStream.of(1, 2, 3).mapToObj(NodeId::new).collect(Collectors.toSet()),
        Set.of(),
        leaseholder,
        null,
        1_000,
        Placement.DEFAULT,
        List.of(),
        load,
        null);
  }

  private static ClusterView view(List<Range> ranges) {
    Map<NodeId, Health> nodes = new TreeMap<>();
    IntStream.rangeClosed(1, 5).forEach(node -> nodes.put(new NodeId(node), Health.LIVE));
    return new ClusterView(
        nodes,
        Map.of(),
        ranges,
        null,
        Set.of(),
        Thresholds.of(ClusterSettings.standalone(), 2),
        Map.of(),
        Set.of(),
        Set.of());
  }
}
