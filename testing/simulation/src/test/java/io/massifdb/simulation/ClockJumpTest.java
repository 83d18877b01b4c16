package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClockJumpTest {
  private final ThreeSessions sessions = new ThreeSessions();

  /// The jump ends the catalog leases of all nodes, and only the one that runs the DDL notices.
  @Test
  void allNodesKnowATableThatWasCreatedJustAfterTheClocksJumpedAhead() {
    sessions.play(() -> {
      for (int jump = 1; jump <= 3; jump++) {
        Duration offset = Duration.ofMinutes(10L * jump);
        sessions.world.cluster().machines().forEach(it -> it.setWallOffset(offset));
        for (int i = 0; i < 15; i++) {
          String table = "t_" + jump + "_" + i;
          sessions.world.sleep(Duration.ofMillis(300));
          sessions.a.run("CREATE TABLE " + table + " ()");
          assertThat(sessions.b.outcome("TABLE " + table)).isEqualTo("ok");
          assertThat(sessions.c.outcome("TABLE " + table)).isEqualTo("ok");
        }
      }
    });
  }
}
