package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.simulation.fault.Focus;
import io.massifdb.simulation.fault.Focus.TinyLimit;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The entries of a load that does not commit leave every store, and no others do.
@Tag("slow")
class FailedLoadsTest {
  private static final int ROWS = 20;

  /// Longer than the history, a catalog lease and some rounds of the sweep together.
  private static final Duration SWEPT = Duration.ofSeconds(25);

  private final ScriptedCluster world =
      new ScriptedCluster(
          Focus.NONE.with(TinyLimit.VERSIONS, TinyLimit.WRITE_BUFFER, TinyLimit.CATALOG_LEASE));

  @Test
  void loadsThatAreRolledBackOrFailAreCleared() {
    world.play(() -> {
      try (SimulatedClient client = world.connect(gateway(), "loader")) {
        load(client, "kept");
        client.query("COMMIT");
        load(client, "undone");
        client.query("ROLLBACK");
        client.query("BEGIN");
        client.query("SAVEPOINT s");
        client.query("ALTER TABLE kept ALTER v TYPE varchar(99) USING 'row of rewrite ' || id");
        client.query("ROLLBACK TO s");
        client.query("COMMIT");
        assertThatThrownBy(() ->
                client.query(
                    "ALTER TABLE kept ADD w text DEFAULT 'row of failure ' || random() CHECK (id <"
                        + " 9)"))
            .hasMessageContaining("is violated by some row");
        List<String> failed = List.of("undone", "rewrite", "failure");
        failed.forEach(name -> assertThat(stored(name)).as(name).isGreaterThanOrEqualTo(ROWS));

        world.sleep(SWEPT);

        failed.forEach(name -> assertThat(stored(name)).as(name).isZero());
        assertWhole(client, "kept");
      }
    });
  }

  @Test
  void aLoadWhoseGatewayDiesIsCleared() {
    world.play(() -> {
      SimulatedMachine gateway = gateway();
      try (SimulatedClient client = world.connect(gateway, "loader")) {
        load(client, "abandoned");
        gateway.crash();
      }
      assertThat(stored("abandoned")).isGreaterThanOrEqualTo(ROWS);
      world.sleep(SWEPT);
      assertThat(stored("abandoned")).isZero();
    });
  }

  @Test
  void aLoadOutlastsTheSweepsWhileItsTransactionRuns() {
    world.play(() -> {
      try (SimulatedClient client = world.connect(gateway(), "loader")) {
        load(client, "slow");
        world.sleep(SWEPT);
        assertWhole(client, "slow");
        client.query("COMMIT");
        world.sleep(SWEPT);
        assertWhole(client, "slow");
      }
    });
  }

  private SimulatedMachine gateway() {
    SimulatedMachine sweeper = world.cluster().oracle();
    return world.cluster().machines().stream()
        .filter(it -> it != sweeper && it.isRunning())
        .findFirst()
        .orElseThrow();
  }

  /// Leaves the transaction open.
  private static void load(SimulatedClient client, String table) {
    client.query("BEGIN");
    client.query("CREATE TABLE %s (id int PRIMARY KEY, v text UNIQUE)".formatted(table));
    client.query(
        "INSERT INTO %s SELECT g, 'row of %1$s ' || g FROM generate_series(1, %d) g"
            .formatted(table, ROWS));
  }

  private static void assertWhole(SimulatedClient client, String table) {
    assertThat(client.query("SELECT v FROM " + table + " ORDER BY id").rows()).hasSize(ROWS);
    assertThat(client.query("SELECT id FROM %s WHERE v = 'row of %1$s 7'".formatted(table)).rows())
        .isEqualTo(List.of(List.of("7")));
  }

  /// Counts the load's entries in the engines of all running nodes.
  private int stored(String load) {
    int count = 0;
    for (SimulatedMachine machine : world.cluster().machines()) {
      for (Family family : machine.isRunning() ? Family.values() : new Family[0]) {
        try (EngineIterator entries =
            machine.engine().iterator(family, new byte[] {0}, new byte[] {-1, -1})) {
          for (entries.seekToFirst(); entries.isValid(); entries.next()) {
            if ((text(entries.key()) + text(entries.value())).contains("row of " + load)) {
              count++;
            }
          }
        }
      }
    }
    return count;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
