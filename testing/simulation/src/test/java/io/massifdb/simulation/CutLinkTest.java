package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.node.NodeSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whole nodes behind a cut link.
@Tag("slow")
class CutLinkTest {
  private static final String DETOURS =
      "SELECT from_node, to_node, via_node, cause, now() - since BETWEEN '9 s' AND '13 s'"
          + " FROM massif_internal.massif_detours ORDER BY 1";

  private static void cut(ScriptedCluster world, NodeId one, NodeId other) {
    world.cluster().network().cut(one, other);
    world.cluster().network().cut(other, one);
  }

  @Test
  void eachLinkIsCutForTwelveSeconds() {
    ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, NodeSettings.DEFAULT));
    s.play(() -> {
      for (int one = 1; one <= 3; one++) {
        int other = one % 3 + 1;
        cut(s.world, new NodeId(one), new NodeId(other));
        assertThat(longestWait(s, Duration.ofSeconds(12))).isLessThan(Duration.ofMillis(1_500));
        int third = 6 - one - other;
        assertThat(s.watcher.rows(DETOURS))
            .containsExactlyInAnyOrder(
                one + "|" + other + "|" + third + "|silent|t",
                other + "|" + one + "|" + third + "|silent|t");
        s.world.cluster().network().heal();
        assertThat(longestWait(s, Duration.ofSeconds(6))).isLessThan(Duration.ofMillis(200));
        assertThat(s.watcher.rows(DETOURS)).isEmpty();
      }
    });
  }

  /// The clients take turns, so each wait shows in the time of one round.
  private static Duration longestWait(ThreeSessions s, Duration time) {
    long longest = 0;
    for (long end = s.world.nanos() + time.toNanos(); s.world.nanos() < end; ) {
      long begun = s.world.nanos();
      for (ThreeSessions.Client client : List.of(s.a, s.b, s.c)) {
        client.run("BEGIN", "UPDATE t SET v = v + 1 WHERE id < 3", "COMMIT");
      }
      longest = Math.max(longest, s.world.nanos() - begun);
      s.world.sleep(Duration.ofMillis(200));
    }
    return Duration.ofNanos(longest);
  }

  /// The node cannot reach the leader of the system range, and its logs have been truncated.
  @Test
  void aNodeRestartsBehindACutLinkAndCatchesUpBySnapshot() {
    NodeSettings usual = NodeSettings.DEFAULT;
    NodeSettings shortLogs =
        usual.withLoop(usual.loop().withLimits(2_000, 5_000, Duration.ofMillis(200), 2_000));
    ThreeSessions s = new ThreeSessions(new ScriptedCluster(3, shortLogs));
    s.play(() -> {
      SimulatedCluster cluster = s.world.cluster();
      SimulatedMachine leader = cluster.oracle();
      List<SimulatedMachine> others = new ArrayList<>(cluster.machines());
      others.remove(leader);
      SimulatedMachine away = others.getFirst();
      cut(s.world, leader.id(), away.id());
      away.crash();
      SimulatedClient writer = s.world.connect(leader, "writer");
      for (int i = 4; i <= 60; i++) {
        writer.query("INSERT INTO t VALUES ($1, 0)", i);
        s.world.sleep(Duration.ofMillis(100));
      }
      Set<Channel> seen = EnumSet.noneOf(Channel.class);
      cluster.network().setListener((_, channel, _) -> seen.add(channel));

      away.start(false);
      s.world.sleep(Duration.ofSeconds(5));
      assertThat(Objects.requireNonNull(away.sql()).isServing()).isTrue();
      SimulatedClient back = s.world.connect(away, "back");
      assertThat(back.query("UPDATE t SET v = 1").tag()).isEqualTo("UPDATE 60");
      s.world.sleep(Duration.ofSeconds(3));
      assertThat(seen).contains(Channel.RELAY_BULK);
      assertThat(away.replicas()).hasSameSizeAs(leader.replicas());
    });
  }
}
