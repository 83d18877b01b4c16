package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.SqlException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// An index whose builder dies for good is built to its end by another node.
class JobTakeOverTest {
  private static final int ROWS = 300;

  private final ScriptedCluster world = new ScriptedCluster();

  @Test
  void theIndexIsFinishedByAnotherNode() {
    world.play(this::script);
  }

  private void script() {
    SimulatedMachine leader = world.cluster().oracle();
    SimulatedMachine builder =
        world.cluster().machines().stream().filter(it -> it != leader).findFirst().orElseThrow();
    try (SimulatedClient witness = world.connect(leader, "witness")) {
      witness.query("CREATE TABLE t (id int PRIMARY KEY, v int)");
      witness.query("INSERT INTO t SELECT g, g %% 7 FROM generate_series(1, %d) g".formatted(ROWS));
      world.spawn("builder", () -> build(builder));

      await(witness, "running", Duration.ofMillis(1));
      builder.crash();
      await(witness, "succeeded", Duration.ofMillis(500));

      List<String> job = Objects.requireNonNull(job(witness));
      assertThat(job).contains("CREATE INDEX by_v ON t (v)", String.valueOf(ROWS));
      assertThat(builder.isRunning()).isFalse();
      assertThat(witness.query("SELECT count(*) FROM t WHERE v = 3").rows())
          .isEqualTo(List.of(List.of("43")));
      assertThat(witness.query("EXPLAIN SELECT id FROM t WHERE v = 3").rows().toString())
          .contains("by_v");
    }
  }

  private void build(SimulatedMachine builder) {
    try (SimulatedClient client = world.connect(builder, "builder")) {
      client.query("CREATE INDEX by_v ON t (v)");
      throw new AssertionError("built before the crash");
    } catch (SqlException _) {
      // Its node died.
    }
  }

  private void await(SimulatedClient client, String status, Duration poll) {
    List<String> job = job(client);
    while (job == null || !job.contains(status)) {
      world.sleep(poll);
      job = job(client);
    }
  }

  private static @Nullable List<String> job(SimulatedClient client) {
    return client.query("SHOW JOBS").rows().stream()
        .map(row -> row.stream().map(String::valueOf).toList())
        .findFirst()
        .orElse(null);
  }
}
