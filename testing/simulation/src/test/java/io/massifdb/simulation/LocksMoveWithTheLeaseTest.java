package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a session has locked stays locked while leases go round and ranges are cut and joined.
class LocksMoveWithTheLeaseTest {
  private static final Duration A_MOMENT = Duration.ofSeconds(2);

  /// A move of the oracle skips some seconds, which would end a tiny catalog lease and the holder's
  /// session.
  private final ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);

  private final SimulatedCluster cluster = world.cluster();

  @Test
  void rowsAndAdvisoryLocks() {
    world.play(this::script);
  }

  private void script() {
    try (SimulatedClient holder = world.connect(cluster.machines().get(0), "holder");
        SimulatedClient other = world.connect(cluster.machines().get(1), "other")) {
      holder.query("CREATE TABLE t (id int PRIMARY KEY, v int)");
      holder.query("INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)");
      holder.query("SELECT pg_advisory_lock(7)");
      holder.query("BEGIN");
      holder.query("SELECT v FROM t WHERE id = 2 FOR UPDATE");
      holder.query("SELECT v FROM t WHERE id = 3 FOR KEY SHARE");
      for (int i = 0; i < 4; i++) {
        moveAllLeases();
        isLocked(other);
      }
      other.query("ALTER TABLE t SPLIT AT VALUES (2)");
      isLocked(other);
      moveAllLeases();
      other.query("ALTER TABLE t UNSPLIT ALL");
      mergeAll();
      isLocked(other);

      holder.query("COMMIT");
      holder.query("SELECT pg_advisory_unlock(7)");
      world.sleep(A_MOMENT);
      assertThat(other.query("SELECT v FROM t WHERE id = 2 FOR UPDATE NOWAIT").rows())
          .isEqualTo(List.of(List.of("2")));
      assertThat(tryAdvisory(other)).isEqualTo("t");
    }
  }

  private static void isLocked(SimulatedClient other) {
    assertThatThrownBy(() -> other.query("SELECT v FROM t WHERE id = 2 FOR UPDATE NOWAIT"))
        .isInstanceOfSatisfying(
            SqlException.class,
            refused -> assertThat(refused.state()).isEqualTo(SqlState.LOCK_NOT_AVAILABLE));
    assertThat(other.query("SELECT v FROM t WHERE id = 1 FOR UPDATE NOWAIT").rows()).hasSize(1);
    String third = "SELECT v FROM t WHERE id = 3 FOR %s SKIP LOCKED";
    assertThat(other.query(third.formatted("UPDATE")).rows()).isEmpty();
    assertThat(other.query(third.formatted("NO KEY UPDATE")).rows()).hasSize(1);
    assertThat(tryAdvisory(other)).isEqualTo("f");
  }

  private static String tryAdvisory(SimulatedClient client) {
    return String.valueOf(
        client.query("SELECT pg_try_advisory_lock(7)").rows().getFirst().getFirst());
  }

  private void moveAllLeases() {
    int moved = 0;
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        if (status.isLeaseholder()) {
          machine.transfer(status.descriptor(), anotherVoter(status.descriptor(), machine.id()));
          moved++;
        }
      }
    }
    assertThat(moved).isPositive();
    world.sleep(A_MOMENT);
  }

  private static NodeId anotherVoter(RangeDescriptor range, NodeId leader) {
    return range.replicas().stream()
        .map(replica -> replica.node())
        .filter(node -> !node.equals(leader))
        .findFirst()
        .orElseThrow();
  }

  private void mergeAll() {
    for (SimulatedMachine machine : cluster.machines()) {
      for (ReplicaStatus status : machine.replicas()) {
        if (status.isLeaseholder()) {
          machine.merge(status.descriptor());
        }
      }
    }
    world.sleep(A_MOMENT);
  }
}
