package io.massifdb.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.health.HealthMonitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/// A node that loses both peers says so once, and says once that it has recovered.
class HealthTest {
  private final ScriptedCluster world = new ScriptedCluster();
  private final List<String> log = new ArrayList<>();

  @Test
  void troubleAndRecoveryAreReportedOnce() {
    Logger episodes = Logger.getLogger("io.massifdb.cluster.health.TroubleLog");
    episodes.setFilter(record -> log.add(record.getMessage()));
    try {
      world.play(this::script);
    } finally {
      episodes.setFilter(null);
    }
  }

  private void script() {
    List<SimulatedMachine> machines = world.cluster().machines();
    List<SimulatedMachine> others = machines.subList(1, machines.size());
    HealthMonitor health =
        requireNonNull(requireNonNull(machines.getFirst().sql()).node()).health();
    world.sleep(Duration.ofSeconds(10));
    assertThat(health.trouble()).isEmpty();
    assertThat(log).isEmpty();

    others.forEach(SimulatedMachine::crash);
    world.sleep(Duration.ofSeconds(20));
    assertThat(health.trouble().orElseThrow()).startsWith("no quorum for the system range");
    assertThat(count("lost peer")).isEqualTo(others.size());
    assertThat(count("under-replicated")).isOne();
    assertThat(count("lost their quorum")).isOne();
    assertThat(count("cannot serve SQL")).isOne();

    others.forEach(machine -> machine.start(false));
    world.sleep(Duration.ofSeconds(15));
    assertThat(health.trouble()).isEmpty();
    assertThat(count("is back")).isEqualTo(others.size());
    assertThat(count("again")).isEqualTo(3);
  }

  private long count(String text) {
    return log.stream().filter(line -> line.contains(text)).count();
  }
}
