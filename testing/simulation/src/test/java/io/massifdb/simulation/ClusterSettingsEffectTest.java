package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.Node;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Cluster settings and a drain change what running nodes do.
class ClusterSettingsEffectTest {
  private final ScriptedCluster world = new ScriptedCluster(4, NodeSettings.DEFAULT);

  private SimulatedMachine machine(int node) {
    return world.cluster().machines().get(node - 1);
  }

  private static String ask(SimulatedClient client, String sql) {
    return String.valueOf(client.query(sql).rows().getFirst().getFirst());
  }

  @Test
  void retentionAndSplitSize() {
    world.play(() -> {
      try (SimulatedClient client = world.connect(machine(2), "client")) {
        client.query("CREATE TABLE t (id int PRIMARY KEY, v text)");
        client.query("INSERT INTO t SELECT g, repeat('x', 30000) FROM generate_series(1, 90) g");
        world.sleep(Duration.ofSeconds(1));
        String past =
            "SELECT length(v) FROM t AS OF SYSTEM TIME '%s' WHERE id = 1"
                .formatted(ask(client, "SELECT now()"));
        world.sleep(Duration.ofSeconds(1));
        client.query("UPDATE t SET v = '' WHERE id = 1");
        world.sleep(Duration.ofSeconds(65));
        assertThat(ask(client, past)).isEqualTo("30000");
        assertThat(client.query("SHOW RANGES FROM TABLE t").rows()).hasSize(1);

        client.query("SET CLUSTER SETTING gc.ttl = '5s'");
        client.query("SET CLUSTER SETTING range.split_size = '1MiB'");
        world.sleep(Duration.ofSeconds(70));
        assertThat(client.query("SHOW RANGES FROM TABLE t").rows()).hasSizeGreaterThan(2);
        assertThatThrownBy(() -> client.query(past))
            .isInstanceOfSatisfying(
                SqlException.class, e -> assertThat(e.state().code()).isEqualTo("72000"));
      }
    });
  }

  @Test
  void aShorterDeadAfterReplacesANodeThatIsDownAlready() {
    String onFirst = "SELECT count(*) FROM massif_internal.massif_ranges WHERE 1 = ANY (replicas)";
    world.play(() -> {
      try (SimulatedClient client = world.connect(machine(2), "client")) {
        machine(1).crash();
        world.sleep(Duration.ofSeconds(30));
        assertThat(ask(client, onFirst)).isNotEqualTo("0");
        client.query("SET CLUSTER SETTING allocator.dead_after = '10s'");
        world.sleep(Duration.ofSeconds(45));
        assertThat(ask(client, onFirst)).isEqualTo("0");
      }
    });
  }

  @Test
  void aDrainingNodeIsGivenNoLeaseButLeadsWhereNoOtherCan() {
    world.play(() -> {
      SimulatedMachine drained = world.cluster().oracle();
      node(drained).drain(true);
      world.sleep(Duration.ofSeconds(40));
      assertThat(drained.replicas()).isNotEmpty().noneMatch(ReplicaStatus::isLeaseholder);
      RangeDescriptor system = drained.replicas().getFirst().descriptor();
      world.cluster().oracle().transfer(system, drained.id());
      world.sleep(Duration.ofMillis(500));
      assertThat(drained.replicas()).noneMatch(ReplicaStatus::isLeaseholder);

      world.cluster().machines().forEach(machine -> node(machine).drain(true));
      world.cluster().oracle().crash();
      try (SimulatedClient client = world.connect(drained, "client")) {
        client.query("SET CLUSTER SETTING drain.timeout = '1s'");
        assertThat(ask(client, "SHOW CLUSTER SETTING drain.timeout")).isEqualTo("1s");
      }
    });
  }

  private static Node node(SimulatedMachine machine) {
    return Objects.requireNonNull(Objects.requireNonNull(machine.sql()).node());
  }
}
