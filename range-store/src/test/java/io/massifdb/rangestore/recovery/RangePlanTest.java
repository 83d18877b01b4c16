package io.massifdb.rangestore.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.raft.ConfigurationState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Plans for the survivors 1 and 2. Each replica has the id of its node.
class RangePlanTest {
  private static final Key B = Key.of(4, 1);
  private static final Key C = Key.of(4, 2);
  private static final Key D = Key.of(4, 3);

  private final List<SurveyedReplica> replicas = new ArrayList<>();

  private static RangeDescriptor range(long id, Key start, Key end, long epoch, int... nodes) {
    List<ReplicaDescriptor> voters =
        Arrays.stream(nodes)
            .mapToObj(it -> new ReplicaDescriptor(new NodeId(it), it, false))
            .toList();
    return new RangeDescriptor(
        new RangeId(id), new KeySpan(start, end), voters, 9, new RangeEpoch(1, epoch));
  }

  /// Adds the range's replicas on the survivors, with these membership changes in their logs.
  private void survey(RangeDescriptor range, boolean merging, RangeDescriptor... pending) {
    List<Long> voters = range.replicas().stream().map(ReplicaDescriptor::replicaId).toList();
    for (ReplicaDescriptor replica : range.replicas()) {
      if (replica.replicaId() <= 2) {
        replicas.add(
            new SurveyedReplica(
                replica.node(),
                range,
                replica.replicaId(),
                ConfigurationState.of(voters, List.of()),
                new LogTail(5, 20, 20, false, List.of(pending)),
                merging,
                Timestamp.ZERO,
                List.of()));
      }
    }
  }

  private RangePlan plan() {
    return RangePlan.of(replicas, new TreeSet<>(List.of(new NodeId(1), new NodeId(2))));
  }

  @Test
  void bothSidesOfAMergeAreRewrittenIfOneHasLostItsMajority() {
    survey(range(1, Key.MIN, B, 1, 1, 2, 3), false);
    survey(range(2, B, C, 1, 1, 2, 3), false);
    survey(range(3, C, D, 1, 1, 2, 3), false);
    survey(range(4, D, Key.MAX, 1, 1, 3, 4), true);
    assertThat(plan().replaced()).extracting(RangeId::value).containsExactly(1L, 3L, 4L);
  }

  /// Nodes 3 and 4 may have committed writes under the next membership.
  @Test
  void aMembershipChangeInTheLogMayHaveCostTheMajority() {
    survey(range(1, Key.MIN, B, 1, 1, 2, 3), false);
    survey(range(2, B, Key.MAX, 1, 1, 2, 3), false, range(2, B, Key.MAX, 1, 1, 3, 4));
    assertThat(plan().parts()).extracting(RangePlan.Part::complete).containsExactly(true, false);
  }

  @Test
  void aReplicaThatMissedItsMergeIsDestroyedAndSuppliesNoRows() {
    survey(range(1, Key.MIN, B, 1, 1, 2, 3), false);
    survey(range(3, C, Key.MAX, 1, 1, 3, 4), false);
    survey(range(2, B, Key.MAX, 2, 2, 3, 4), false);
    RangePlan plan = plan();
    assertThat(plan.parts()).hasSize(2);
    assertThat(plan.parts().getLast().source()).isEqualTo(replicas.getLast());
    assertThat(plan.replaced()).contains(new RangeId(3));
  }
}
