package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MovedSystemRangeTest {
  private final NodeSettings usual = NodeSettings.DEFAULT;
  private final ScriptedCluster world =
      new ScriptedCluster(
          6, usual.withAllocator(usual.allocator().withInterval(Duration.ofHours(1))));

  /// The leases stay, so no redirect tells the gateways of the new voters.
  @Test
  void gatewaysServeAfterAllFormerVotersHaveDied() {
    world.play(() -> {
      List<SimulatedMachine> machines = world.cluster().machines();
      world.connect(machines.getLast(), "first").query("CREATE TABLE t AS SELECT 7 AS n");
      for (SimulatedMachine target : machines.subList(3, 5)) {
        for (int round = 0; round < 3; round++) {
          machines.forEach(machine -> replaceAFollower(machine, target.id()));
          world.sleep(Duration.ofSeconds(3));
        }
      }
      world.sleep(Duration.ofSeconds(10));
      machines.subList(0, 3).forEach(SimulatedMachine::crash);
      world.sleep(Duration.ofSeconds(10));
      for (SimulatedMachine machine : machines.subList(3, 6)) {
        assertThat(world.connect(machine, "later" + machine.id()).query("SELECT n FROM t").rows())
            .containsExactly(List.of("7"));
      }
    });
  }

  private static void replaceAFollower(SimulatedMachine leaseholder, NodeId target) {
    for (var status : leaseholder.replicas()) {
      List<NodeId> present =
          status.descriptor().replicas().stream().map(ReplicaDescriptor::node).toList();
      if (status.isLeaseholder() && !present.contains(target)) {
        List<NodeId> wanted = new ArrayList<>(present);
        wanted.remove(
            present.stream()
                .filter(node -> node.value() <= 3 && !node.equals(leaseholder.id()))
                .findFirst()
                .orElseThrow());
        wanted.add(target);
        leaseholder.changeVoters(status.descriptor(), present, wanted);
      }
    }
  }
}
