package io.massifdb.rangestore.loop;

import static io.massifdb.rangestore.loop.TestCluster.RANGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.replication.LeaseSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// A store that cannot serve loses its leases; one that is only slow keeps them.
class StallTest {
  private static final Duration LIMIT = LeaseSettings.DEFAULT.stallLimit();

  private final TestCluster cluster =
      new TestCluster(1, 3, LoopSettings.DEFAULT).startWithRange(1, 2, 3);

  private List<TestStore> others(TestStore store) {
    return cluster.stores.stream().filter(other -> other != store).toList();
  }

  private static boolean holdsLease(TestStore store) {
    return store.loop().leaseTerm(RANGE).isPresent();
  }

  private void awaitLeaseLeaves(TestStore stalled) {
    assertThat(
            cluster.timeline.runUntil(
                () -> others(stalled).stream().anyMatch(StallTest::holdsLease),
                LIMIT.plusSeconds(3)))
        .isTrue();
    assertThat(holdsLease(stalled)).isFalse();
  }

  private boolean transfer(TestStore to) {
    CompletableFuture<Boolean> moved =
        cluster.leaseholder(RANGE).group(RANGE).transferLeadership(to.id);
    cluster.await(moved::isDone);
    return moved.join();
  }

  @Test
  void stuckRequestThreadsLoseTheLeaseOfASleepingRangeUntilTheyRun() {
    TestStore first = cluster.leaseholder(RANGE);
    cluster.await(() -> first.loop().isAllAsleep());
    first.requestThreads = new CompletableFuture<>();
    awaitLeaseLeaves(first);
    assertThat(first.loop().stall()).contains("its request threads do not run");

    long term = cluster.leaseholder(RANGE).group(RANGE).term();
    assertThat(transfer(first)).isFalse();
    cluster.put(RANGE, "k", "v");
    assertThat(cluster.leaseholder(RANGE).group(RANGE).term()).as("no election").isEqualTo(term);

    first.requestThreads.complete(null);
    cluster.await(() -> first.loop().stall().isEmpty());
    cluster.timeline.runFor(Duration.ofSeconds(1));
    assertThat(transfer(first)).isTrue();
    assertThat(cluster.leaseholder(RANGE)).isSameAs(first);
  }

  @Test
  void aStalledDiskLosesTheLease() {
    TestStore first = cluster.leaseholder(RANGE);
    CompletableFuture<Void> disk = new CompletableFuture<>();
    first.disk.beforeSync(disk::join);
    var _ = cluster.propose(first, RANGE, "a=1");
    awaitLeaseLeaves(first);
    assertThat(first.loop().stall()).contains("a write to its Raft log does not return");
    cluster.put(RANGE, "b", "2");
    disk.complete(null);
    assertThat(cluster.agreed(1, 2, 3)).containsEntry("b", "2");
    cluster.await(() -> first.loop().stall().isEmpty());
  }

  @Test
  void aStuckApplyWorkerLosesTheLease() {
    TestStore first = cluster.leaseholder(RANGE);
    first.loop().workers().usualFor(RANGE).post(new CompletableFuture<Void>()::join);
    cluster.await(() -> first.loop().stall().isPresent());
    awaitLeaseLeaves(first);
  }

  @Test
  void theSystemRangeIsAppliedWhileAllRangesOfTablesWait() {
    RaftLoop loop = cluster.leaseholder(RANGE).loop();
    for (long id = 4; id < 20; id++) {
      loop.workers().usualFor(new RangeId(id)).post(new CompletableFuture<Void>()::join);
    }
    CompletableFuture<Void> applied = new CompletableFuture<>();
    loop.workers().usualFor(RangeId.SYSTEM).post(() -> applied.complete(null));
    assertThat(cluster.timeline.runUntil(applied::isDone, Duration.ofMillis(100))).isTrue();
  }

  @Test
  void aStalledStoreVotesButIsNeverElected() {
    TestStore stalled = others(cluster.leaseholder(RANGE)).getFirst();
    stalled.requestThreads = new CompletableFuture<>();
    cluster.await(() -> stalled.loop().stall().isPresent());
    for (int i = 0; i < 10; i++) {
      cluster.put(RANGE, "k", "v" + i);
      cluster.agreed(1, 2, 3);
      TestStore leader = cluster.leaseholder(RANGE);
      leader.crash();
      assertThat(cluster.leaseholder(RANGE)).isNotSameAs(stalled);
      leader.start();
    }
  }

  @Test
  void theLeaseStaysWhenAllAreStalled() {
    TestStore first = cluster.leaseholder(RANGE);
    long term = first.group(RANGE).term();
    // The leader last: until then it has a successor that looks fit.
    others(first).forEach(store -> store.requestThreads = new CompletableFuture<>());
    cluster.timeline.runFor(Duration.ofSeconds(2));
    first.requestThreads = new CompletableFuture<>();
    cluster.timeline.runFor(LIMIT.multipliedBy(3));
    assertThat(first.loop().stall()).isPresent();
    assertThat(first.loop().leaseTerm(RANGE)).hasValue(term);
  }

  @Test
  void aSlowDiskThatIsNeverIdleKeepsTheLease() {
    TestStore first = cluster.leaseholder(RANGE);
    long term = first.group(RANGE).term();
    first.disk.beforeSync(() -> {
      try {
        first.clock.sleep(Duration.ofSeconds(1));
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    });
    for (int i = 0; i < 300; i++) {
      var _ = cluster.propose(first, RANGE, "k=" + i);
      cluster.timeline.runFor(Duration.ofMillis(100));
      assertThat(first.loop().stall()).isEmpty();
    }
    assertThat(first.loop().leaseTerm(RANGE)).hasValue(term);
  }

  @Test
  void aPauseOfTheWholeProcessIsNoStall() {
    TestStore first = cluster.leaseholder(RANGE);
    first.scheduler.pause();
    cluster.timeline.runFor(LIMIT.multipliedBy(3));
    first.scheduler.resume();
    assertThat(cluster.timeline.runUntil(() -> first.loop().stall().isPresent(), LIMIT)).isFalse();
  }
}
