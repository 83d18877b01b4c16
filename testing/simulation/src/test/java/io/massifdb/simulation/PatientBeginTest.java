package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeId;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Only transaction blocks wait for a combiner, whichever node draws their begin timestamp.
@Tag("slow")
class PatientBeginTest {
  private static final String BY_KEY = "SELECT v FROM t WHERE id = 1";

  private final ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));

  private long millisEach(ThreeSessions.Client client, String... statements) {
    long since = s.world.nanos();
    for (int i = 0; i < 10; i++) {
      client.run(statements);
    }
    return (s.world.nanos() - since) / 10_000_000;
  }

  @Test
  void blocksKeepThePaceAndSingleStatementsDoNot() {
    s.play(() -> {
      List<SimulatedMachine> machines = s.world.cluster().machines();
      int oracle = machines.indexOf(s.world.cluster().oracle());
      SimulatedMachine leaseholder = machines.get((oracle + 1) % 3);
      ThreeSessions.Client client = s.another((oracle + 2) % 3);
      client.run(
          "SET CLUSTER SETTING oracle.combine_draws = 'on'",
          "SET CLUSTER SETTING oracle.calls_max = 50");
      for (SimulatedMachine machine : machines) {
        machine.replicas().stream()
            .filter(it -> it.isLeaseholder() && !it.descriptor().id().equals(RangeId.SYSTEM))
            .filter(_ -> !machine.equals(leaseholder))
            .forEach(it -> machine.transfer(it.descriptor(), leaseholder.id()));
      }
      s.world.sleep(Duration.ofSeconds(4));
      assertThat(millisEach(client, BY_KEY)).isLessThan(8);
      // The leaseholder draws for a first read by key, and the gateway for several keys.
      for (String first : List.of(BY_KEY, "SELECT v FROM t WHERE id IN (1, 2) FOR UPDATE")) {
        assertThat(millisEach(client, "BEGIN", first, "COMMIT")).as(first).isBetween(12L, 22L);
      }
      client.run("SET CLUSTER SETTING oracle.combine_draws = 'off'");
      s.world.sleep(Duration.ofSeconds(4));
      assertThat(millisEach(client, "BEGIN", BY_KEY, "COMMIT")).isLessThan(8);
    });
  }
}
