package io.massifdb.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Which ranges keep a node from being decommissioned.
class DecommissionTest {
  @Test
  void aReplicaOnItsWayIsNoObstacle() {
    assertThat(stuck(4, 4, List.of(1, 2, 3, 4), List.of(4))).as("to the node").isEmpty();
    assertThat(stuck(4, 1, List.of(1, 2, 3, 4), List.of(4))).as("to its successor").isEmpty();
    assertThat(stuck(3, 3, List.of(1, 2, 3), List.of())).containsExactly(7L);
  }

  private static List<Long> stuck(
      int nodes, int leaver, List<Integer> replicas, List<Integer> learners) {
    List<NodeDescriptor> members =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(it -> new NodeDescriptor(new NodeId(it), "", "", "", ""))
            .toList();
    RangeReport range =
        new RangeReport(7, Key.MIN, Key.MAX, ids(replicas), ids(learners), null, 0, 0, null, null);
    return NodeCommand.stuck(
        new NodeId(leaver),
        new StatusReport(members, List.of(range), List.of(), Map.of(), List.of()));
  }

  private static List<NodeId> ids(List<Integer> numbers) {
    return numbers.stream().map(NodeId::new).toList();
  }
}
