package io.massifdb.cluster.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Under a steady load, however near a threshold, no lease or replica moves after a settling time.
/// `-Dmassif.loads=N` draws more loads, and `-Dmassif.loads.first=SEED` other ones.
@Tag("slow")
class PlacementRestTest {
  private static final int LOADS = Integer.getInteger("massif.loads", 20);
  private static final int FIRST = Integer.getInteger("massif.loads.first", 0);
  private static final Logger LOG = Logger.getLogger(Allocator.class.getName());

  /// A database that has outgrown a home may get another after five minutes.
  private static final Duration SETTLING = Duration.ofMinutes(10);

  private static final Duration REST = Duration.ofMinutes(20);

  @BeforeAll
  static void silenceTheMoves() {
    LOG.setLevel(Level.WARNING);
  }

  @AfterAll
  static void restoreTheLog() {
    LOG.setLevel(null);
  }

  @Test
  void everySteadyLoadComesToRest() {
    List<String> restless = new ArrayList<>();
    List<String> cold = new ArrayList<>();
    int settlingMoves = 0;
    for (int seed = FIRST; seed < FIRST + LOADS; seed++) {
      try (SteadyCluster cluster = new SteadyCluster(seed)) {
        if (seed % 3 == 0) {
          cluster.runFor(Duration.ofMinutes(2));
          cluster.restartOneNode();
          cold.addAll(cluster.movesToCold);
        }
        cluster.runFor(SETTLING);
        int settled = cluster.moves.size();
        settlingMoves += settled;
        cluster.runFor(REST);
        List<String> late = cluster.moves.subList(settled, cluster.moves.size());
        if (!late.isEmpty()) {
          restless.add(
              "%nseed %d, %s: %d late moves, first %s"
                  .formatted(seed, cluster, late.size(), late.stream().limit(6).toList()));
        }
      }
    }
    assertThat(settlingMoves)
        .as("an allocator that does nothing rests too")
        .isGreaterThan(5 * LOADS);
    assertThat(restless).as("%d of %d loads", restless.size(), LOADS).isEmpty();
    assertThat(cold).as("leases that went to a node which had just restarted").isEmpty();
  }

  @Test
  void aNodeThatLostTheSystemRangeWhileItPolledMovesNothing() {
    for (int seed = FIRST; seed < FIRST + LOADS; seed++) {
      try (SteadyCluster cluster = new SteadyCluster(seed)) {
        cluster.runFor(Duration.ofSeconds(10));
        cluster.pauseEveryPoll();
        cluster.runFor(Duration.ofSeconds(20)); // The moves under way end.
        int before = cluster.moves.size();
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(cluster.moves).as("seed %d", seed).hasSize(before);
      }
    }
  }
}
