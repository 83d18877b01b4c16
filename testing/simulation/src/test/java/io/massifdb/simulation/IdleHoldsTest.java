package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.holds.Hold;
import io.massifdb.cluster.holds.HoldBound;
import io.massifdb.cluster.holds.Holds;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.server.node.Node;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Which holds on history give way to a full disk.
class IdleHoldsTest {
  private final ScriptedCluster world = new ScriptedCluster();

  @Test
  void holdsForTheNextBackupEndOnceTheyAloneKeepDroppedData() {
    world.play(() -> {
      SimulatedMachine leader = world.cluster().oracle();
      Node node = Objects.requireNonNull(leader.sql()).node();
      Holds holds = node.services().history().holds();
      SimulatedClient client = world.connect(leader, "operator");
      client.query("CREATE TABLE neighbour (id int PRIMARY KEY)");
      client.query("CREATE TABLE t (id int PRIMARY KEY)");
      client.query("INSERT INTO t VALUES (1)");
      client.query("BACKUP TABLE neighbour INTO 'sim://b'");
      List.of("schedule 7", "slot s 1", "backup running").forEach(name -> hold(node, name));
      node.repairs().makeRoom();
      client.query("DROP TABLE t");
      while (node.droppedData().hurry().isEmpty()) {
        world.sleep(Duration.ofSeconds(1));
      }
      hold(node, "schedule 8");

      for (String needed : List.of("slot s 1", "backup running")) {
        node.repairs().makeRoom();
        assertThat(holds.all()).noneMatch(Hold::lost);
        holds.release(needed, needed);
      }
      node.repairs().makeRoom();

      assertThat(holds.all()).hasSize(3);
      assertThat(holds.all().stream().filter(hold -> !hold.lost()).map(Hold::name))
          .as("taken after the drop")
          .containsExactly("schedule 8");
      while (!node.droppedData().hurry().isEmpty()) {
        world.sleep(Duration.ofSeconds(1));
      }
      assertThatThrownBy(() -> client.query("BACKUP TABLE neighbour INTO LATEST IN 'sim://b'"))
          .hasMessageContaining("no longer kept")
          .isInstanceOfSatisfying(
              SqlException.class, e -> assertThat(e.state()).isEqualTo(new SqlState("72000")));
      client.query("BACKUP TABLE neighbour INTO 'sim://b'");
      client.query("BACKUP TABLE neighbour INTO LATEST IN 'sim://b'");
    });
  }

  private static void hold(Node node, String name) {
    HoldBound hour = HoldBound.ofAge(Duration.ofHours(1));
    Hold hold =
        new Hold(name, name, List.of(Holds.EVERYTHING), node.services().transactions().now(), hour);
    node.services().history().holds().create(hold);
  }
}
