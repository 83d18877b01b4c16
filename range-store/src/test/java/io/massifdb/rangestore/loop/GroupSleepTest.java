package io.massifdb.rangestore.loop;

import static io.massifdb.rangestore.loop.TestCluster.RANGE;
import static io.massifdb.rangestore.loop.TestCluster.descriptor;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.wire.RaftMessageCodec;
import io.massifdb.testkit.SimulatedNetwork.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Groups that sleep, and the bugs of others that quiescence is known for: correctness.md 1.2 items
/// 7 (liveness of stores), 8 (quiescence) and 19 (coalescing, elections after a restart).
class GroupSleepTest {
  private static final LoopSettings SLEEPY = LoopSettings.DEFAULT.withSleepAfterTicks(3);
  private static final Duration ELECTION = Duration.ofSeconds(3);

  private static TestCluster asleep(long seed, int ranges) {
    TestCluster cluster = new TestCluster(seed, 3, SLEEPY);
    for (RangeDescriptor range : ranges(ranges)) {
      cluster.stores.forEach(store -> store.bootstrap(range));
    }
    cluster.stores.forEach(TestStore::start);
    awaitSleep(cluster);
    return cluster;
  }

  private static List<RangeDescriptor> ranges(int count) {
    List<RangeDescriptor> ranges = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      ranges.add(descriptor(new RangeId(i), "%05d".formatted(i), "%05d".formatted(i + 1), 1, 2, 3));
    }
    return ranges;
  }

  private static void awaitSleep(TestCluster cluster) {
    cluster.await(() -> isAsleep(cluster));
  }

  private static boolean isAsleep(TestCluster cluster) {
    return cluster.stores.stream().filter(TestStore::isUp).allMatch(s -> s.loop().isAllAsleep());
  }

  private static TestStore follower(TestCluster cluster, TestStore leader) {
    return cluster.store(leader.id.value() % 3 + 1);
  }

  @Test
  void idleRangesSendNothingButOneBeatPerPairOfNodes() {
    TestCluster cluster = asleep(1, 200);
    cluster.stores.forEach(store -> store.transport().sent.clear());
    cluster.timeline.runFor(Duration.ofSeconds(10));
    for (TestStore store : cluster.stores) {
      assertThat(store.transport().messages()).isZero();
      // Two others, each beaten and answered ten times a second at most.
      assertThat(store.transport().sent.size()).isBetween(100, 420);
    }
    assertThat(isAsleep(cluster)).isTrue();
  }

  @Test
  void heartbeatsOfManyRangesShareAFrameAndKeepTheirOwnCommitIndex() {
    TestCluster cluster = new TestCluster(2, 3, LoopSettings.DEFAULT.withSleepAfterTicks(0));
    for (RangeDescriptor range : ranges(50)) {
      cluster.stores.forEach(store -> store.bootstrap(range));
    }
    cluster.stores.forEach(TestStore::start);
    for (int i = 1; i <= 50; i++) {
      cluster.leaseholder(new RangeId(i));
    }
    for (int i = 0; i < 7; i++) {
      cluster.put(new RangeId(2), "00002" + i, "v");
    }
    cluster.stores.forEach(store -> store.transport().sent.clear());
    cluster.timeline.runFor(Duration.ofSeconds(1));
    Map<RangeId, Long> commits = new HashMap<>();
    for (TestStore store : cluster.stores) {
      assertThat(store.transport().sent.size()).isLessThan(100);
      for (RaftMessageCodec.Frame frame : store.transport().sent) {
        frame.envelopes().stream()
            .filter(each -> each.message() instanceof io.massifdb.raft.Message.Heartbeat)
            .forEach(each ->
                commits.put(
                    each.range(), ((io.massifdb.raft.Message.Heartbeat) each.message()).commit()));
      }
    }
    assertThat(commits).hasSize(50);
    long third = commits.getOrDefault(new RangeId(3), 0L);
    assertThat(commits.get(new RangeId(2))).isEqualTo(third + 7);
  }

  @Test
  void theLeaseOfASleepingRangeGoesOn() {
    TestCluster cluster = asleep(3, 1);
    TestStore leader = cluster.leaseholder(RANGE);
    OptionalLong term = leader.loop().leaseTerm(RANGE);
    for (int i = 0; i < 100; i++) {
      cluster.timeline.runFor(Duration.ofMillis(73));
      assertThat(leader.loop().leaseTerm(RANGE)).isEqualTo(term);
    }
    assertThat(isAsleep(cluster)).isTrue();
  }

  @Test
  void aProposalWakesTheRangeAtOnceAndItSleepsAgain() {
    TestCluster cluster = asleep(4, 3);
    TestStore leader = cluster.leaseholder(RANGE);
    long before = cluster.timeline.nowNanos();
    CompletableFuture<ProposalOutcome> outcome = cluster.propose(leader, RANGE, "00001=v");
    cluster.await(outcome::isDone);
    assertThat(outcome.join()).isInstanceOf(ProposalOutcome.Applied.class);
    assertThat(cluster.timeline.nowNanos() - before).isLessThan(20_000_000);
    cluster.agreed(1, 2, 3);
    awaitSleep(cluster);
  }

  /// cockroach#26257: 95 % of ranges asleep, the rest in election storms.
  @Test
  void quiescence_aRestartedFollowerOfSleepingRangesCausesNoElection() {
    TestCluster cluster = asleep(5, 40);
    TestStore leader = cluster.leaseholder(RANGE);
    Map<RangeId, Long> terms = terms(cluster);
    TestStore follower = follower(cluster, leader);
    follower.crash();
    follower.start();
    cluster.await(() -> follower.group(RANGE).leader().isPresent());
    awaitSleep(cluster);
    terms.forEach((range, term) -> {
      if (!cluster.leaseholder(range).equals(follower)) {
        assertThat(cluster.leaseholder(range).group(range).term()).isLessThanOrEqualTo(term + 1);
      }
    });
    assertThat(cluster.leaseholder(RANGE)).isSameAs(leader);
    assertThat(leader.group(RANGE).term()).isEqualTo(terms.get(RANGE));
  }

  private static Map<RangeId, Long> terms(TestCluster cluster) {
    Map<RangeId, Long> terms = new TreeMap<>();
    cluster.store(1).loop().groups().forEach(group -> terms.put(group.range(), group.term()));
    return terms;
  }

  /// One follower consents late, and meanwhile the other one's store names the new sleeper for
  /// comparison. If the leader's store denied the episode that is still being asked for, that
  /// follower would wake, be struck from the list of the woken, and be counted on all the same once
  /// the last consent arrives.
  @Test
  void whoIsCountedOnSleepsOrIsNamedAlthoughConsentsComeLate() {
    for (int pauseAt = 0; pauseAt < 16; pauseAt++) {
      TestCluster cluster = new TestCluster(80 + pauseAt, 3, SLEEPY);
      for (RangeDescriptor range : ranges(2)) {
        cluster.stores.forEach(store -> store.bootstrap(range));
      }
      cluster.stores.forEach(TestStore::start);
      awaitSleep(cluster);
      TestStore leader = cluster.leaseholder(RANGE);
      RangeId other = new RangeId(2);
      if (cluster.leaseholder(other) != leader) {
        var moved = cluster.leaseholder(other).group(other).transferLeadership(leader.id);
        cluster.await(moved::isDone);
        awaitSleep(cluster);
      }
      cluster.put(other, "00002", "v"); // the first range sleeps on, so that beats go to and fro
      cluster.timeline.runFor(Duration.ofMillis(25L * pauseAt));
      TestStore late = follower(cluster, leader);
      late.scheduler.pause();
      cluster.timeline.runUntil(() -> false, Duration.ofMillis(400));
      late.scheduler.resume();
      cluster.timeline.runUntil(
          () -> {
            assertThat(isCountedOnRightly(cluster, leader, other)).isTrue();
            return false;
          },
          Duration.ofSeconds(3));
    }
  }

  private static boolean isCountedOnRightly(TestCluster cluster, TestStore leader, RangeId range) {
    if (!leader.loop().sleepOf(range).orElseThrow().extendsLease()) {
      return true;
    }
    return cluster.stores.stream()
        .filter(store -> store != leader)
        .allMatch(store ->
            store.loop().sleepOf(range).orElseThrow().isAsleep()
                || store.loop().links().to(leader.id).listsAsWoken(range));
  }

  /// cockroach#101899: an expired lease treated as gone for good, and the range asleep without.
  @Test
  void quiescence_rangesOfADeadLeaderWakeAndElect() {
    TestCluster cluster = asleep(6, 60);
    TestStore leader = cluster.leaseholder(RANGE);
    leader.crash();
    long began = cluster.timeline.nowNanos();
    List<TestStore> rest = cluster.stores.stream().filter(TestStore::isUp).toList();
    cluster.await(() ->
        ranges(60).stream()
            .allMatch(
                range -> rest.stream().anyMatch(s -> s.loop().leaseTerm(range.id()).isPresent())));
    assertThat(cluster.timeline.nowNanos() - began).isLessThan(ELECTION.toNanos());
    awaitSleep(cluster);
    leader.start();
    cluster.await(() -> leader.group(RANGE).leader().isPresent());
    awaitSleep(cluster);
    cluster.put(RANGE, "00001", "v");
    cluster.agreed(1, 2, 3);
  }

  /// cockroach#136231 and its kind: everybody asleep, and nobody leads.
  @Test
  void quiescence_followersOfALeaderThatIsGoneWhileItsStoreLivesAreWoken() {
    TestCluster cluster = asleep(7, 30);
    TestStore leader = cluster.leaseholder(RANGE);
    var _ = leader.group(RANGE).destroy(true);
    cluster.await(() ->
        cluster.stores.stream()
            .anyMatch(s -> s != leader && s.loop().leaseTerm(RANGE).isPresent()));
    assertThat(leader.loop().group(RANGE)).isEmpty();
  }

  @Test
  void quiescence_aRangeSleepsWithoutADeadFollowerAndFetchesItWhenItReturns() {
    TestCluster cluster = asleep(8, 20);
    TestStore leader = cluster.leaseholder(RANGE);
    TestStore follower = follower(cluster, leader);
    cluster.network.isolate(follower.id);
    cluster.timeline.runFor(Duration.ofSeconds(2));
    cluster.put(RANGE, "00001", "missed");
    cluster.await(() -> leader.loop().isAllAsleep());
    cluster.network.heal();
    assertThat(cluster.agreed(1, 2, 3)).containsEntry("00001", "missed");
    awaitSleep(cluster);
  }

  /// Item 7: a supporter that restarted promised nothing; its answers must not extend a lease.
  @Test
  void storeLiveness_answersOfAnotherLifeExtendNoLease() {
    TestCluster cluster = asleep(9, 1);
    TestStore leader = cluster.leaseholder(RANGE);
    long term = leader.loop().leaseTerm(RANGE).getAsLong();
    for (TestStore store : cluster.stores) {
      if (store != leader) {
        store.crash();
        store.start();
        cluster.network.cut(leader.id, store.id); // the leader cannot make them follow again
      }
    }
    cluster.timeline.runFor(Duration.ofMillis(460));
    assertThat(leader.loop().leaseTerm(RANGE)).isNotEqualTo(OptionalLong.of(term));
  }

  /// Item 7: withdrawal. A follower that woke by itself is no longer counted on.
  @Test
  void storeLiveness_aFollowerThatWokeByItselfIsNotCounted() {
    TestCluster cluster = asleep(10, 10);
    TestStore leader = cluster.leaseholder(RANGE);
    long term = leader.group(RANGE).term();
    // Both followers wake; beats and answers go on, the leader's own messages do not arrive there.
    for (TestStore store : cluster.stores) {
      if (store != leader) {
        store.loop().post(() -> store.loop().sleepOf(RANGE).orElseThrow().wake());
      }
    }
    cluster.await(() -> !leader.loop().isAllAsleep());
    assertThat(leader.group(RANGE).term()).isEqualTo(term);
    awaitSleep(cluster);
    assertThat(leader.loop().leaseTerm(RANGE)).isEqualTo(OptionalLong.of(term));
  }

  /// Item 19: a restart must not start the elections of all ranges in one tick.
  @Test
  void electionsAfterARestartOfAllNodesAreSpreadOverTicks() {
    int ranges = 300;
    TestCluster cluster = asleep(11, ranges);
    cluster.stores.forEach(TestStore::crash);
    cluster.stores.forEach(TestStore::start);
    int[] most = {0};
    for (int tick = 0; tick < 60; tick++) {
      cluster.stores.forEach(store -> store.transport().sent.clear());
      cluster.timeline.runFor(SLEEPY.tick());
      long asked =
          cluster.stores.stream()
              .flatMap(store -> store.transport().sent.stream())
              .flatMap(frame -> frame.envelopes().stream())
              .filter(each -> each.message() instanceof io.massifdb.raft.Message.PreVoteRequest)
              .map(RaftMessageCodec.Envelope::range)
              .distinct()
              .count();
      most[0] = Math.max(most[0], (int) asked);
    }
    assertThat(most[0]).isBetween(1, ranges / 3);
    awaitSleep(cluster);
  }

  /// Never two stores with a valid lease, whatever happens, and nothing acknowledged is lost.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void underFaultsLeasesOfSleepersAreDisjoint(long seed) {
    TestCluster cluster = asleep(seed, 3);
    cluster.network.setUsual(
        new Link(Duration.ofNanos(100_000), Duration.ofMillis(20), 0.05, 0.05));
    Map<String, String> acknowledged = new TreeMap<>();
    Map<String, CompletableFuture<ProposalOutcome>> open = new TreeMap<>();
    int asleepRounds = 0;
    for (int round = 0; round < 60; round++) {
      Faults.oneOf(cluster, RANGE);
      if (round % 5 == 4) {
        Faults.end(cluster);
      }
      Duration pause = Duration.ofMillis(cluster.random.nextInt(1200));
      for (TestStore store : cluster.stores) {
        if (store.isUp() && store.group(RANGE).isLeader() && cluster.random.nextInt(2) == 0) {
          String key = "00001" + round + store.id;
          open.put(key, cluster.propose(store, RANGE, key + "=v"));
        }
      }
      cluster.timeline.runUntil(
          () -> {
            for (int range = 1; range <= 3; range++) {
              RangeId id = new RangeId(range);
              assertThat(
                      cluster.stores.stream()
                          .filter(s -> s.isUp() && s.loop().leaseTerm(id).isPresent())
                          .count())
                  .isLessThanOrEqualTo(1);
            }
            return false;
          },
          pause);
      asleepRounds += isAsleepSomewhere(cluster) ? 1 : 0;
      open.forEach((key, outcome) -> {
        if (outcome.isDone() && outcome.join() instanceof ProposalOutcome.Applied) {
          acknowledged.put(key, "v");
        }
      });
      cluster.check();
    }
    Faults.end(cluster);
    cluster.network.setUsual(Link.LAN);
    cluster.put(RANGE, "00001last", "v");
    assertThat(cluster.agreed(1, 2, 3)).containsAllEntriesOf(acknowledged);
    awaitSleep(cluster);
    assertThat(asleepRounds).isPositive();
    assertThat(acknowledged).isNotEmpty();
  }

  /// Not a test: `-Dmassif.sleep.seeds=N` looks for a seed that fails.
  @Test
  void manySeeds() {
    for (long seed = 1000; seed < 1000 + Long.getLong("massif.sleep.seeds", 0); seed++) {
      try {
        underFaultsLeasesOfSleepersAreDisjoint(seed);
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  private static boolean isAsleepSomewhere(TestCluster cluster) {
    return cluster.stores.stream().anyMatch(s -> s.isUp() && s.loop().sleepers() > 0);
  }

  /// Found on real processes: the group fell asleep before it had started, and was ticked.
  @Test
  void aRequestToSleepThatWaitedWhileTheStoreOpenedDoesNoHarm() {
    TestCluster cluster = asleep(1, 1);
    TestStore leader = cluster.leaseholder(RANGE);
    TestStore follower = follower(cluster, leader);
    byte[] request = Objects.requireNonNull(leader.transport().lastAboutSleep.get(follower.id));
    follower.engine.flush();
    follower.crash();
    follower.startAfter(() -> {
      leader.transport().send(follower.id, Transport.Channel.RAFT, request);
      cluster.timeline.runFor(Duration.ofMillis(20));
    });
    cluster.timeline.runFor(ELECTION);
    cluster.check();
    cluster.put(RANGE, "00001", "v");
    assertThat(cluster.agreed(1, 2, 3)).containsEntry("00001", "v");
  }
}
