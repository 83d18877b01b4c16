package io.massifdb.rangestore.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverElectionTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCrashedLeaderHasASuccessorWithinASecond(boolean asleep) {
    for (int seed = 1; seed <= 300; seed++) {
      TestCluster cluster = new TestCluster(seed, 3, LoopSettings.DEFAULT).startWithRange(1, 2, 3);
      for (int i = 0; i < 30 + seed % 40; i++) {
        cluster.put(TestCluster.RANGE, "k", "v" + i);
      }
      TestStore leader = cluster.leaseholder(TestCluster.RANGE);
      cluster.await(() -> !asleep || leader.loop().isAllAsleep());
      leader.crash();
      long crashed = cluster.timeline.nowNanos();

      cluster.await(() ->
          cluster.stores.stream()
              .anyMatch(it -> it.isUp() && it.loop().leaseTerm(TestCluster.RANGE).isPresent()));

      assertThat(Duration.ofNanos(cluster.timeline.nowNanos() - crashed))
          .as("seed " + seed)
          .isLessThan(Duration.ofSeconds(1));
    }
  }
}
