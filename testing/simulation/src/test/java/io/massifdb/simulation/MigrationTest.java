package io.massifdb.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.kvapi.Keys;
import io.massifdb.server.node.Node;
import io.massifdb.server.node.NodeSettings;
import io.massifdb.testkit.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/// Nodes crash at random moments of a migration. Only their versions are old; FixtureTest has the
/// data of earlier releases.
class MigrationTest {
  private static final int OLD = 6;
  private static final int ROUNDS = 6;

  private final ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);
  private final List<SimulatedMachine> machines = world.cluster().machines();
  private final SeededRandom random = new SeededRandom(1);
  private int crashesAmidMarking;

  @Test
  void aMajorityMigratesThroughCrashesAndOneNodeAloneNever() {
    world.cluster().routeByAddresses();
    world.play(() -> {
      query(machines.getFirst(), "CREATE TABLE rounds (n int PRIMARY KEY)");
      for (int round = 1; round <= ROUNDS; round++) {
        SimulatedMachine first = machines.get(round % 3);
        SimulatedMachine second = machines.get((round + 1) % 3);
        SimulatedMachine late = machines.get((round + 2) % 3);
        query(first, "INSERT INTO rounds VALUES (" + round + ")");
        crashAsAnOldCluster();

        first.start(false);
        world.sleep(Duration.ofSeconds(10));
        assertThat(format(first)).isEqualTo(OLD);
        assertThat(serves(first)).isFalse();

        second.start(false);
        crashWhileMigrating(List.of(first, second));
        await(() -> serves(first) && serves(second));
        assertThat(storedVersion(first)).isEqualTo(StoreFormat.LEAST_WRITTEN);
        assertThat(query(second, "SELECT count(*) FROM rounds")).isEqualTo("" + round);
        assertThat(format(late)).isEqualTo(OLD);

        late.start(false);
        await(world.cluster()::isServing);
        assertThat(machines).allMatch(it -> format(it) == StoreFormat.LEAST_WRITTEN);
      }
    });
    assertThat(crashesAmidMarking).as("crashes with one of two directories marked").isPositive();
  }

  /// One node crashes when the first directory is marked, and further ones within the next seconds.
  private void crashWhileMigrating(List<SimulatedMachine> running) {
    await(() -> running.stream().anyMatch(it -> format(it) != OLD));
    for (int crash = 0; crash < 4; crash++) {
      crashesAmidMarking += format(running.get(0)) == format(running.get(1)) ? 0 : 1;
      SimulatedMachine victim = running.get(random.nextInt(2));
      victim.crash();
      victim.start(false);
      world.sleep(Duration.ofMillis(random.nextInt(1 << (4 * crash + 1))).dividedBy(2));
    }
  }

  private void crashAsAnOldCluster() {
    byte[] old = ByteBuffer.allocate(4).putInt(OLD).array();
    node(machines.getFirst()).catalog().entries().put(Keys.ACTIVE_VERSION, old);
    machines.forEach(SimulatedMachine::crash);
    try {
      for (SimulatedMachine machine : machines) {
        machine.disk().beforeSync(() -> {});
        if (machine.disk().exists("format")) {
          machine.disk().delete("format");
        }
        new StoreFormat(machine.disk(), "").mark(OLD);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int format(SimulatedMachine machine) {
    try {
      return new StoreFormat(machine.disk(), "").check();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int storedVersion(SimulatedMachine machine) {
    byte[] stored = node(machine).catalog().entries().get(Keys.ACTIVE_VERSION);
    return ByteBuffer.wrap(requireNonNull(stored)).getInt();
  }

  private static Node node(SimulatedMachine machine) {
    return requireNonNull(requireNonNull(machine.sql()).node());
  }

  private static boolean serves(SimulatedMachine machine) {
    return requireNonNull(machine.sql()).isServing();
  }

  /// Returns the first value of the result, if there is one.
  private String query(SimulatedMachine machine, String sql) {
    try (SimulatedClient client = world.connect(machine, "client")) {
      var rows = client.query(sql).rows();
      return rows.isEmpty() ? "" : String.valueOf(rows.getFirst().getFirst());
    }
  }

  /// [ScriptedCluster#play] bounds the wait.
  private void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      world.sleep(Duration.ofMillis(1));
    }
  }
}
