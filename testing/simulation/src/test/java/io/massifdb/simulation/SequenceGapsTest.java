package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.ReplicaStatus;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Only the crash of the node that serves the sequences makes them skip values (ADR 0048).
@Tag("slow")
class SequenceGapsTest {
  private static final Duration RECOVERY = Duration.ofSeconds(15);

  private ScriptedCluster world = new ScriptedCluster(3, NodeSettings.DEFAULT);

  /// Runs the statements at the node that serves the sequences, and returns the last one's number.
  private long run(String... statements) {
    try (SimulatedClient client = world.connect(world.cluster().oracle(), "client")) {
      for (int i = 0; i < statements.length - 1; i++) {
        client.query(statements[i]);
      }
      return Long.parseLong(
          client.query(statements[statements.length - 1]).rows().getFirst().getFirst());
    }
  }

  private long takeThree(String name, String options) {
    String next = "SELECT nextval('" + name + "')";
    return run("CREATE SEQUENCE " + name + " " + options, next, next, next);
  }

  private void restart(SimulatedMachine machine) {
    machine.crash();
    machine.start(false);
    world.sleep(RECOVERY);
  }

  @Test
  void aCrashSkipsTheRestOfAWindowAndNothingElse() {
    world.play(() -> {
      assertThat(takeThree("up", "")).isEqualTo(3);
      assertThat(takeThree("down", "INCREMENT -10")).isEqualTo(-21);
      assertThat(takeThree("tiny", "AS smallint")).isEqualTo(3);
      assertThat(takeThree("wheel", "MAXVALUE 4 CYCLE")).isEqualTo(3);
      for (String name : new String[] {"moved", "restarted", "narrowed"}) {
        assertThat(takeThree(name, "")).isEqualTo(3);
      }
      assertThat(
              run(
                  "SELECT setval('moved', 7)",
                  "ALTER SEQUENCE restarted RESTART WITH 20",
                  "ALTER SEQUENCE narrowed MAXVALUE 10",
                  "SELECT last_value FROM pg_sequences WHERE sequencename = 'up'"))
          .isEqualTo(3);

      restart(world.cluster().oracle());

      assertThat(run("SELECT nextval('up')")).isEqualTo(2 + 256 + 1);
      assertThat(run("SELECT nextval('down')")).isEqualTo(-11 - 2560 - 10);
      assertThat(run("SELECT nextval('tiny')")).isEqualTo(2 + 31 + 1);
      assertThat(run("SELECT nextval('wheel')")).isEqualTo(4);
      assertThat(run("SELECT nextval('moved')")).isEqualTo(8);
      assertThat(run("SELECT nextval('restarted')")).isEqualTo(20);
      assertThat(run("SELECT nextval('narrowed')")).isEqualTo(4);
    });
  }

  @Test
  void aMoveOfTheLeaseLeavesNoGap() {
    world.play(() -> {
      assertThat(takeThree("s", "")).isEqualTo(3);
      SimulatedMachine from = world.cluster().oracle();
      SimulatedMachine to = world.cluster().machines().get(from.id().value() % 3);
      RangeDescriptor system =
          from.replicas().stream()
              .map(ReplicaStatus::descriptor)
              .filter(it -> it.id().equals(RangeId.SYSTEM))
              .findFirst()
              .orElseThrow();
      from.transfer(system, to.id());
      world.sleep(Duration.ofSeconds(1));
      assertThat(world.cluster().oracle().id()).isEqualTo(to.id());
      assertThat(run("SELECT nextval('s')")).isEqualTo(4);
    });
  }

  @Test
  void aCleanStopOfTheOnlyNodeLeavesNoGap() {
    world = new ScriptedCluster(1, NodeSettings.DEFAULT);
    world.play(() -> {
      assertThat(takeThree("s", "")).isEqualTo(3);
      SimulatedMachine only = world.cluster().oracle();
      only.sql().node().leave();
      restart(only);
      assertThat(run("SELECT nextval('s')")).isEqualTo(4);
    });
  }
}
