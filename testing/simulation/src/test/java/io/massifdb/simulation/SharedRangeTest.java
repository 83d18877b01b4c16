package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tables share a range until a load gets in the way of a neighbour.
class SharedRangeTest {
  private static final String LOAD =
      "INSERT INTO loaded SELECT g, repeat('x', 1000) FROM generate_series(%d, %d) g";
  private final ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);

  private static int ranges(SimulatedClient client) {
    return client
        .query(
            "SELECT range_id FROM massif_ranges_of('hot') UNION SELECT range_id FROM"
                + " massif_ranges_of('loaded')")
        .rows()
        .size();
  }

  @Test
  void aLoadIsSplitOffOnlyFromANeighbourInUseAndMergedLater() {
    world.play(() -> {
      SimulatedClient client = world.connect(world.cluster().oracle(), "client");
      client.query("SET CLUSTER SETTING range.merge_delay = '30s'");
      client.query("CREATE TABLE hot (id int PRIMARY KEY, n int)");
      client.query("CREATE TABLE loaded (id int PRIMARY KEY, v text)");
      client.query("INSERT INTO hot VALUES (1, 0)");
      client.query(LOAD.formatted(1, 1_000));
      client.query(LOAD.formatted(1_001, 2_000));
      world.sleep(Duration.ofSeconds(2));
      assertThat(ranges(client)).isEqualTo(1);

      for (int i = 0; i < 20; i++) {
        client.query("UPDATE hot SET n = n + 1 WHERE id = 1");
      }
      client.query(LOAD.formatted(2_001, 3_000));
      world.sleep(Duration.ofSeconds(20));
      assertThat(ranges(client)).isEqualTo(2);
      world.sleep(Duration.ofSeconds(30));
      assertThat(ranges(client)).isEqualTo(1);
      assertThat(client.query("SELECT count(*) FROM loaded").rows().getFirst().getFirst())
          .hasToString("3000");
    });
  }
}
