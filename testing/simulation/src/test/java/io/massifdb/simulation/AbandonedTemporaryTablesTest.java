package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Temporary tables concern only their session's node, and do not outlast it.
class AbandonedTemporaryTablesTest {
  private static final String TEMPORARY =
      "SELECT string_agg(relname, ' ' ORDER BY relname) FROM pg_class"
          + " WHERE relpersistence = 't' AND relkind = 'r'";

  private final ThreeSessions s = new ThreeSessions();

  private SimulatedMachine machine(int index) {
    return s.world.cluster().machines().get(index);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void thoseOfADeadNodeGoAndThoseOfLiveSessionsStay(boolean restarts) {
    s.play(() -> {
      s.a.run("CREATE TEMP TABLE kept AS SELECT 7 AS n", "CREATE ROLE guest LOGIN");
      s.c.run("SET ROLE guest", "CREATE TEMP TABLE lost (id serial PRIMARY KEY)");

      machine(2).crash();
      if (restarts) {
        machine(2).start(false);
      }
      s.world.sleep(Duration.ofSeconds(100));

      assertThat(s.b.rows(TEMPORARY)).containsExactly("kept");
      assertThat(s.a.rows("TABLE kept")).containsExactly("7");
      s.a.run("DROP ROLE guest");
    });
  }

  @Test
  void aNodeThatIsCutOffBrieflyKeepsThem() {
    s.play(() -> {
      s.c.run("CREATE TEMP TABLE kept AS SELECT 7 AS n");
      s.world.sleep(Duration.ofSeconds(10));

      s.world.cluster().network().isolate(machine(2).id());
      s.world.sleep(Duration.ofSeconds(50));
      s.world.cluster().network().heal();
      s.world.sleep(Duration.ofSeconds(40));

      assertThat(s.c.rows("TABLE kept")).containsExactly("7");
    });
  }

  @Test
  void theirDefinitionWaitsForNoOtherNode() {
    s.play(() -> {
      boolean leadsSystemRange = machine(1).replicas().getFirst().isLeaseholder();
      SimulatedMachine idle = machine(leadsSystemRange ? 2 : 1);
      idle.pause();

      for (String sql :
          List.of(
              "CREATE TEMP TABLE scratch (n int)",
              "ALTER TABLE scratch ADD m int",
              "DISCARD TEMP")) {
        long since = s.world.nanos();
        s.a.run(sql);
        assertThat(Duration.ofNanos(s.world.nanos() - since))
            .as(sql)
            .isLessThan(Duration.ofMillis(200));
      }
      idle.resume();
    });
  }
}
