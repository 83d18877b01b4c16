package io.massifdb.rangestore.loop;

import static io.massifdb.rangestore.loop.TestCluster.RANGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.raft.Message;
import io.massifdb.rangestore.replication.ProposalOutcome;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// What one lease of a leader leaves to the next, its own or another's.
class LeaseStateTest {
  private final TestCluster cluster =
      new TestCluster(71, 3, LoopSettings.DEFAULT).startWithRange(1, 2, 3);

  /// Lets a store's member hear of a higher term, by an answer that was under way for long.
  private static void hearsOfHigherTerm(TestStore store, TestStore from) {
    Group group = Objects.requireNonNull(store.loop().present(RANGE));
    Message late =
        new Message.PreVoteResponse(
            from.id.value(), store.id.value(), store.group(RANGE).term() + 1, true, 0, 0);
    store.loop().post(() -> group.step(from.id, late, 0));
  }

  /// Who lost the leadership and has it again is not to give up what was proposed since: its
  /// latches would be free while the command is on its way.
  @Test
  void aProposalIsNotGivenUpForTheEndOfAnEarlierLeadership() {
    cluster.put(RANGE, "k", "v");
    cluster.agreed(1, 2, 3);
    TestStore leader = cluster.leaseholder(RANGE);
    TestStore other = cluster.store(leader.id.value() % 3 + 1);
    long term = leader.group(RANGE).term();
    long lost = cluster.timeline.nowNanos();
    hearsOfHigherTerm(leader, other);
    leader.group(RANGE).campaign();
    cluster.await(() -> leader.group(RANGE).term() > term && leader.group(RANGE).isLeader());
    assertThat(cluster.timeline.nowNanos() - lost)
        .as("before what was lost is given up")
        .isLessThan(Duration.ofMillis(900).toNanos());
    cluster.stores.stream().filter(s -> s != leader).forEach(s -> s.scheduler.pause());
    CompletableFuture<ProposalOutcome> outcome = cluster.propose(leader, RANGE, "new=v");
    cluster.timeline.runFor(Duration.ofMillis(400));
    assertThat(leader.group(RANGE).isLeader()).isTrue();
    assertThat(outcome).isNotDone();
    cluster.stores.forEach(s -> s.scheduler.resume());
    cluster.await(outcome::isDone);
    assertThat(outcome.join()).isInstanceOf(ProposalOutcome.Applied.class);
  }

  /// A follower that heard its leader owes it silence for a while, also when it learns of a higher
  /// term meanwhile: the leader counts on it and may not have learned of that.
  @Test
  void aPromiseOutlivesTheTermItWasMadeIn() {
    cluster.put(RANGE, "k", "v");
    cluster.agreed(1, 2, 3);
    TestStore leader = cluster.leaseholder(RANGE);
    TestStore follower = cluster.store(leader.id.value() % 3 + 1);
    TestStore candidate = cluster.store(follower.id.value() % 3 + 1);
    cluster.network.isolate(leader.id);
    hearsOfHigherTerm(follower, candidate);
    neverTwoLeases(leader, follower, candidate);
  }

  /// A store that starts does not know whom it promised its silence: it keeps it in any case.
  @Test
  void aPromiseOutlivesARestart() {
    cluster.put(RANGE, "k", "v");
    cluster.agreed(1, 2, 3);
    TestStore leader = cluster.leaseholder(RANGE);
    TestStore follower = cluster.store(leader.id.value() % 3 + 1);
    TestStore candidate = cluster.store(follower.id.value() % 3 + 1);
    // The candidate has not heard the leader for long; all that speaks for him is the follower.
    cluster.network.cut(leader.id, candidate.id);
    cluster.timeline.runFor(Duration.ofSeconds(1));
    assertThat(leader.loop().leaseTerm(RANGE)).isPresent();
    cluster.network.isolate(leader.id);
    follower.crash();
    follower.start();
    neverTwoLeases(leader, follower, candidate);
  }

  /// One follower asks the other for its vote until the leader, who is cut off, is replaced.
  private void neverTwoLeases(TestStore leader, TestStore follower, TestStore candidate) {
    candidate.group(RANGE).campaign();
    boolean changed =
        cluster.timeline.runUntil(
            () -> {
              boolean next =
                  candidate.loop().leaseTerm(RANGE).isPresent()
                      || follower.loop().leaseTerm(RANGE).isPresent();
              assertThat(next && leader.loop().leaseTerm(RANGE).isPresent())
                  .as("two leases")
                  .isFalse();
              return next;
            },
            TestCluster.LONG);
    assertThat(changed).isTrue();
  }
}
