package io.massifdb.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.SqlException;
import io.massifdb.simulation.fault.Focus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What a client sees when a node runs short of processors or of memory.
class ResourceLimitsTest {
  private static final int CLIENTS = 10;

  private final ScriptedCluster world =
      new ScriptedCluster(Focus.NONE.with(Focus.TinyLimit.ADMISSION));
  private final SimulatedMachine machine = world.cluster().machines().getFirst();
  private final List<String> log = new ArrayList<>();

  @Test
  void overloadIsRefusedWithItsSqlStateAndLoggedOnce() {
    Logger episodes = Logger.getLogger("io.massifdb.cluster.health.TroubleLog");
    episodes.setFilter(record -> log.add(record.getMessage()));
    try {
      world.play(this::overload);
    } finally {
      episodes.setFilter(null);
    }
  }

  private void overload() {
    for (int wave = 0; wave < 2; wave++) {
      List<String> outcomes = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        String name = "client " + i;
        world.spawn(name, () -> outcomes.add(longStatement(name)));
      }
      while (outcomes.size() < CLIENTS) {
        world.sleep(Duration.ofMillis(100));
      }
      assertThat(outcomes).containsOnly("SELECT 1", "53000");
      world.sleep(Duration.ofSeconds(2));
    }
    assertThat(log).filteredOn(line -> line.contains("is overloaded")).hasSize(1);
    world.sleep(Duration.ofSeconds(12));
    assertThat(log).filteredOn(line -> line.contains("no longer overloaded")).hasSize(1);
  }

  private String longStatement(String name) {
    try (SimulatedClient client = world.connect(machine, name)) {
      try {
        return client.query("SELECT count(*) FROM generate_series(1, 100000)").tag();
      } catch (SqlException e) {
        assertThat(client.query("SHOW work_mem").rows()).as("the session goes on").hasSize(1);
        return e.state().code();
      }
    }
  }

  @Test
  void aLargeCteSpillsAndItsFileIsRemoved() {
    world.play(this::spill);
  }

  private void spill() {
    LongSupplier spilled =
        requireNonNull(requireNonNull(machine.sql()).node()).services().spill()::usedBytes;
    // The numbers from 1 to 30,000, in so many parts that the CTE is not inlined.
    String numbers =
        IntStream.range(0, 20)
            .mapToObj(i -> "SELECT g + %d AS g FROM generate_series(1, 1500) g".formatted(i * 1500))
            .collect(Collectors.joining(" UNION ALL "));
    String twice = "WITH c AS (" + numbers + ") SELECT g FROM c UNION ALL SELECT g FROM c";
    try (SimulatedClient client = world.connect(machine, "client")) {
      client.query("SET work_mem = '64kB'");
      assertThat(client.query("SELECT count(*), sum(g) FROM (" + twice + ") q").rows())
          .containsExactly(List.of("60000", "900030000"));
      client.query("BEGIN");
      client.query("DECLARE k CURSOR FOR " + twice);
      client.query("MOVE 59000 IN k");
      assertThat(client.query("FETCH k").rows()).containsExactly(List.of("29001"));
      assertThat(spilled.getAsLong()).isPositive();
      client.query("COMMIT");
      assertThat(spilled.getAsLong()).isZero();
    }
  }
}
