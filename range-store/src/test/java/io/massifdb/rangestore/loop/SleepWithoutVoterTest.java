package io.massifdb.rangestore.loop;

import static io.massifdb.rangestore.loop.TestCluster.RANGE;
import static io.massifdb.rangestore.loop.TestCluster.descriptor;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.replication.ReplicaChange;
import io.massifdb.rangestore.replication.ReplicaGroup;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A range that fell asleep without a voter fetches it, even if that voter never campaigns.
class SleepWithoutVoterTest {
  private static final RangeDescriptor THREE_VOTERS = descriptor(RANGE, "a", "z", 1, 2, 3);
  private static final NodeId AWAY = new NodeId(3);

  private final TestCluster cluster =
      new TestCluster(1, 3, LoopSettings.DEFAULT.withSleepAfterTicks(3));

  @Test
  void aVoterThatMissedItsPromotionCatchesUp() {
    TestStore leader = promoteTheLearnerWhileItIsAway();
    cluster.await(() -> leader.loop().isAllAsleep());
    cluster.network.heal();
    assertThat(cluster.agreed(1, 2, 3)).containsEntry("k", "missed");
    assertThat(cluster.store(3).group(RANGE).configuration().voters()).contains(3L);
    cluster.await(() -> cluster.stores.stream().allMatch(store -> store.loop().isAllAsleep()));
  }

  @Test
  void aVoterWithoutAReplicaGetsOne() {
    cluster.store(1).bootstrap(THREE_VOTERS);
    cluster.store(2).bootstrap(THREE_VOTERS);
    cluster.stores.forEach(TestStore::start);
    cluster.network.isolate(AWAY);
    cluster.put(RANGE, "k", "missed");
    TestStore leader = cluster.leaseholder(RANGE);
    cluster.await(() -> leader.loop().isAllAsleep());
    cluster.network.heal();
    assertThat(cluster.agreed(1, 2, 3)).containsEntry("k", "missed");
  }

  @Test
  void aVoterWhoseStoreIsHeardWhileTheOthersConsentCatchesUp() {
    TestStore leader = promoteTheLearnerWhileItIsAway();
    leader.transport().lastAboutSleep.clear();
    cluster.await(() -> !leader.transport().lastAboutSleep.isEmpty());
    assertThat(leader.loop().isAllAsleep()).isFalse();
    cluster.network.heal();
    NodeLink link = leader.loop().links().to(AWAY);
    leader.loop().post(() -> link.heard(link.incarnation()));
    cluster.await(() -> leader.loop().isAllAsleep());
    assertThat(link.isSilent()).isFalse();
    assertThat(cluster.agreed(1, 2, 3)).containsEntry("k", "missed");
  }

  @Test
  void aDeadVoterCostsOneFramePerElectionTimeoutAndWakesNobody() {
    TestStore leader = promoteTheLearnerWhileItIsAway();
    cluster.await(() -> leader.loop().isAllAsleep());
    leader.transport().sent.clear();
    LoopSettings settings = cluster.settings;
    cluster.timeline.runFor(settings.tick().multipliedBy(10L * settings.electionTicks()));
    int toTheLiveVoter = 10 * settings.electionTicks() / settings.heartbeatTicks();
    assertThat(leader.transport().messages()).isZero();
    assertThat(leader.transport().sent.size() - toTheLiveVoter).isBetween(5, 15);
  }

  /// Answers the leader, which has just applied a write that the third store lacks.
  private TestStore promoteTheLearnerWhileItIsAway() {
    List<ReplicaDescriptor> voters = THREE_VOTERS.replicas();
    RangeDescriptor withLearner =
        new RangeDescriptor(
            RANGE,
            THREE_VOTERS.span(),
            List.of(voters.get(0), voters.get(1), new ReplicaDescriptor(AWAY, 3, true)),
            THREE_VOTERS.nextReplicaId(),
            THREE_VOTERS.epoch());
    cluster.stores.forEach(store -> store.bootstrap(withLearner));
    cluster.stores.forEach(TestStore::start);
    TestStore leader = cluster.leaseholder(RANGE);
    cluster.network.isolate(AWAY);
    cluster.timeline.runFor(Duration.ofSeconds(2));
    ReplicaGroup group = leader.group(RANGE);
    var promoted =
        group.changeReplicas(
            group.term(),
            List.of(new ReplicaChange(ReplicaChange.Kind.ADD_VOTER, 3)),
            MapMachine.members(THREE_VOTERS));
    cluster.await(promoted::isDone);
    assertThat(promoted.join()).isInstanceOf(ProposalOutcome.Applied.class);
    cluster.put(RANGE, "k", "missed");
    return leader;
  }
}
