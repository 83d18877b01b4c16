package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.Node;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.simulation.workload.WorkloadKind;
import io.massifdb.testkit.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The comparison of replicas: it raises no false alarm, and replaces exactly the minority.
@Tag("slow")
class ReplicaCheckTest {
  private static final String SUM = "SELECT sum(v) FROM t";

  private final ScriptedCluster world = new ScriptedCluster(Focus.NONE, 2);

  @Test
  void checksAndDamageJoinAWorkloadUnderFaults() {
    for (Focus focus : List.of(Focus.CHECKS, Focus.DAMAGE)) {
      Outcome outcome =
          Simulation.run(
              new SimulationSettings(
                  8,
                  WorkloadKind.SEQUENTIAL,
                  Duration.ofSeconds(4),
                  InjectedBug.NONE,
                  Set.of(),
                  focus,
                  null));
      assertThat(outcome.failure()).as(outcome.report()).isEmpty();
      assertThat(outcome.probes().get(Probe.CHECKSUMS_AGREED)).isPositive();
    }
  }

  @Test
  void aMinorityIsReplacedAndWithoutAMajorityNothingIs() {
    world.play(() -> {
      assertThat(world.cluster().machines()).hasSize(3);
      SimulatedClient client = world.connect(machine(0), "client");
      client.query("CREATE TABLE t (id int PRIMARY KEY, v int)");
      client.query("INSERT INTO t SELECT i, 1 FROM generate_series(1, 20) i");
      world.sleep(Duration.ofSeconds(1));
      assertThat(check(null)).isEqualTo("consistent");

      SimulatedMachine leader = world.cluster().leader(new SeededRandom(1));
      long damagedId = replica(leader).replicaId();
      loseRows(leader, 1);
      assertThat(check(null)).isEqualTo("repaired");
      world.sleep(Duration.ofSeconds(1));
      assertThat(replica(leader).replicaId()).isGreaterThan(damagedId);
      assertThat(check(null)).isEqualTo("consistent");
      assertThat(client.query(SUM).rows()).containsExactly(List.of("20"));

      RangeDescriptor before = replica(machine(0)).descriptor();
      loseRows(machine(1), 1);
      loseRows(machine(2), 2);
      assertThat(check(null)).isEqualTo("diverged");
      assertThat(replica(machine(0)).descriptor()).isEqualTo(before);
      assertThat(node().repairs().warnings()).containsExactly("the replicas of ranges [4] differ");

      assertThat(check(machine(0).id())).isEqualTo("repaired");
      assertThat(node().repairs().warnings()).isEmpty();
      assertThat(check(null)).isEqualTo("consistent");
      assertThat(client.query(SUM).rows()).containsExactly(List.of("20"));

      machine(2).crash();
      assertThat(check(null)).isEqualTo("incomplete");
    });
  }

  private SimulatedMachine machine(int index) {
    return world.cluster().machines().get(index);
  }

  private Node node() {
    return machine(0).sql().node();
  }

  private static ReplicaStatus replica(SimulatedMachine machine) {
    return machine.replicas().getLast();
  }

  private String check(@Nullable NodeId trusted) {
    try {
      long range = replica(machine(0)).descriptor().id().value();
      return ((ClusterReply.RangeChecked) node().checkRange(range, trusted)).outcome();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static void loseRows(SimulatedMachine machine, int rows) {
    WriteBatch loss = new WriteBatch();
    try (EngineIterator it =
        machine.engine().iterator(Family.DATA, Keys.TABLES_START.bytes(), Key.MAX.bytes())) {
      for (it.seekToFirst(); loss.count() < rows; it.next()) {
        loss.delete(Family.DATA, it.key());
      }
    }
    machine.engine().write(loss);
  }
}
