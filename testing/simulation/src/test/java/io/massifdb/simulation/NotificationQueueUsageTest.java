package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NotificationQueueUsageTest {
  private static final String USED = "SELECT sign(pg_notification_queue_usage())";

  /// A shortened catalog lease would end when the oracle moves, and with it a long procedure.
  private final ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));

  @Test
  void notificationsCountUntilTheirListenerEndsItsTransaction() {
    s.play(() -> {
      s.a.run("LISTEN news", "BEGIN");
      assertThat(s.watcher.rows(USED)).containsExactly("0");
      s.b.run("NOTIFY news");
      assertThat(s.watcher.rows(USED)).containsExactly("1");
      s.a.run("COMMIT");
      assertThat(s.watcher.rows(USED)).containsExactly("0");
    });
  }

  @Test
  @Tag("slow")
  void aListenerWhoseNodeFallsBehindTheLogIsDisconnected() {
    s.play(() -> {
      s.c.run("LISTEN news");
      ThreeSessions.Client neighbour = s.another(2);
      s.world.cluster().network().isolate(s.world.cluster().machines().get(2).id());
      s.world.sleep(Duration.ofSeconds(20));
      s.a.run("DO $$ BEGIN FOR i IN 1..10001 LOOP NOTIFY news; COMMIT; END LOOP; END $$");
      s.world.cluster().network().heal();
      s.world.sleep(Duration.ofSeconds(60));
      assertThat(s.c.outcome("SELECT 1")).isEqualTo("08006 connection lost");
      assertThat(neighbour.outcome("LISTEN news; NOTIFY news")).isEqualTo("ok");
      assertThat(neighbour.outcome("SELECT 1")).isEqualTo("ok");
    });
  }
}
