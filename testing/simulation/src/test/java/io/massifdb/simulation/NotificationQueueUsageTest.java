package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NotificationQueueUsageTest {
  private static final String USED = "SELECT sign(pg_notification_queue_usage())";

  private final ThreeSessions s = new ThreeSessions();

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
}
