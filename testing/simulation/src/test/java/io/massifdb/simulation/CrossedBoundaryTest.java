package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A boundary that a load has left among tables moves away when they are written together.
@Tag("slow")
class CrossedBoundaryTest {
  private final ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);
  private SimulatedClient client;

  /// The arguments are kilobytes. A load begins a new range after 768 of them.
  private void load(int before, int debit, int credit, int after) {
    client = world.connect(world.cluster().oracle(), "client");
    client.query("SET CLUSTER SETTING range.split_size = '1MiB'");
    client.query("SET CLUSTER SETTING range.merge_delay = '5s'");
    client.query("SET CLUSTER SETTING range.split_load = 200"); // Both sides count as busy.
    world.sleep(Duration.ofSeconds(5));
    fill("earlier", before);
    fill("debit", debit);
    fill("credit", credit);
    fill("later", after);
  }

  private void fill(String table, int rows) {
    client.query("CREATE TABLE " + table + " (id int PRIMARY KEY, n int, v text)");
    for (int from = 0; from < rows; from += 50) {
      client.query(
          "INSERT INTO %s SELECT g, 0, CASE WHEN g > 0 THEN repeat('x', 1000) END FROM generate_series(%d, %d) g"
              .formatted(table, from, from + 49));
    }
  }

  private void transfer() {
    for (int i = 0; i < 1_400; i++) {
      client.query(
          "UPDATE debit SET n = n - 1 WHERE id = 0; UPDATE credit SET n = n + 1 WHERE id = 0");
      world.sleep(Duration.ofMillis(20 + i % 7));
    }
    assertThat(
            client
                .query(
                    "SELECT d.n || ' ' || c.n FROM debit d JOIN credit c USING (id) WHERE id = 0")
                .rows()
                .getFirst()
                .getFirst())
        .hasToString("-1400 1400");
  }

  private int ranges(String... tables) {
    return client
        .query(
            Stream.of(tables)
                .map(it -> "SELECT range_id FROM massif_ranges_of('" + it + "')")
                .collect(Collectors.joining(" UNION ")))
        .rows()
        .size();
  }

  @ParameterizedTest
  @CsvSource({"700, 200, 50, 50, 2", "600, 300, 50, 500, 3"})
  void theBoundaryMovesToTheEdgeOfTheTables(int before, int debit, int credit, int after, int all) {
    world.play(() -> {
      load(before, debit, credit, after);
      assertThat(ranges("debit", "credit")).isEqualTo(2);
      transfer();
      assertThat(ranges("debit", "credit")).isEqualTo(1);
      world.sleep(Duration.ofSeconds(30));
      assertThat(ranges("debit", "credit")).isEqualTo(1);
      assertThat(ranges("earlier", "debit", "later")).isEqualTo(all);
    });
  }

  @Test
  void tablesThatAreTooLargeTogetherCauseNoSplit() {
    world.play(() -> {
      load(300, 600, 300, 50);
      transfer();
      assertThat(ranges("debit", "credit")).isEqualTo(2);
      assertThat(ranges("earlier", "debit", "later")).isEqualTo(2);
    });
  }

  @Test
  void aManualSplitPointStays() {
    world.play(() -> {
      load(50, 50, 50, 50);
      client.query("ALTER TABLE debit SPLIT AT VALUES (10)");
      transfer();
      assertThat(ranges("debit", "credit")).isEqualTo(2);
    });
  }
}
