package io.massifdb.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CatchUpTest {
  private static final List<NodeId> ALL = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private final CatchUp catchUp = new CatchUp(ALL.getFirst());

  private static RangeReport range(long id, long applied, List<NodeId> replicas) {
    return new RangeReport(
        id, Key.of(4), Key.of(5), replicas, List.of(), null, 0, applied, null, null);
  }

  private void note(List<NodeId> unreachable, RangeReport... ranges) {
    List<RangeReport> all = new ArrayList<>(List.of(ranges));
    all.add(range(RangeId.SYSTEM.value(), 1, List.of(new NodeId(4))));
    catchUp.note(new StatusReport(List.of(), all, unreachable, Map.of(), List.of()));
  }

  @Test
  void theGoalDoesNotRunAway() {
    note(List.of(), range(7, 100, ALL), range(8, 5, ALL));
    assertThat(catchUp.behind(Map.of(7L, 99L))).isEqualTo(2);
    note(List.of(), range(7, 900, ALL), range(8, 5, ALL), range(9, 5, ALL));
    assertThat(catchUp.behind(Map.of(7L, 100L, 8L, 5L))).isZero();
  }

  @Test
  void rangesThatMergeOrLeaveDoNotCount() {
    note(List.of(), range(7, 100, ALL), range(8, 100, ALL));
    note(List.of(), range(7, 120, ALL.subList(1, 3)));
    assertThat(catchUp.behind(Map.of())).isZero();
  }

  @Test
  void aRangeWithoutAMajorityDoesNotCount() {
    note(ALL.subList(1, 3), range(7, 100, ALL));
    assertThat(catchUp.behind(Map.of())).isZero();
  }

  @Test
  void aReportWithoutTheSystemRangeSetsNoGoals() {
    note(List.of(new NodeId(4)), range(7, 100, ALL));
    assertThat(catchUp.behind(Map.of())).isNegative();
  }
}
