package io.massifdb.rangestore.loop;

import static io.massifdb.rangestore.loop.TestCluster.RANGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.raft.Message;
import io.massifdb.rangestore.replication.ReplicaGroup;
import io.massifdb.rangestore.wire.RaftMessageCodec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Votes of a store that has nothing of the range yet.
class AbsentVoterTest {
  private final TestCluster cluster = new TestCluster(91, 3, LoopSettings.DEFAULT);
  private final RangeDescriptor range = TestCluster.descriptor(RANGE, "a", "z", 1, 2, 3);
  private @Nullable AbsentVoter voter;

  /// Seed 703455: a range lost one member while another had not got as far as the split that made
  /// it. The third one could never be elected.
  @Test
  void aMemberThatNeverHadTheRangeHelpsToElectALeader() {
    cluster.store(1).bootstrap(range);
    cluster.store(1).start();
    cluster.store(3).start();
    cluster.put(RANGE, "k", "v");
    assertThat(cluster.agreed(1, 3)).containsEntry("k", "v");
    cluster.store(2).start();
    cluster.store(1).crash();
    cluster.put(RANGE, "l", "w");
    assertThat(cluster.agreed(2, 3)).containsEntry("k", "v").containsEntry("l", "w");
  }

  /// Who asks goes on asking: at first nobody answers.
  private void startAndAskForLong() {
    cluster.store(3).start();
    voter = new AbsentVoter(cluster.store(3).loop());
    askForVotes(request(1, 1));
    assertThat(votes()).isEmpty();
    cluster.timeline.runFor(cluster.settings.promise());
  }

  private static Message.VoteRequest request(long candidate, long term) {
    return new Message.VoteRequest(candidate, 3, term, 20, 5, false);
  }

  private void askForVotes(Message.VoteRequest... requests) {
    AbsentVoter asked = Objects.requireNonNull(voter);
    cluster
        .store(3)
        .loop()
        .post(() -> {
          for (Message.VoteRequest request : requests) {
            asked.answer(new NodeId((int) request.from()), RANGE, request);
          }
        });
  }

  private List<String> votes() {
    cluster.timeline.runFor(Duration.ofMillis(100));
    return cluster.store(3).transport().sent.stream()
        .flatMap(frame -> frame.envelopes().stream())
        .map(RaftMessageCodec.Envelope::message)
        .filter(Message.VoteResponse.class::isInstance)
        .map(Message.VoteResponse.class::cast)
        .map(vote ->
            "%s %d in %d".formatted(vote.rejected() ? "not" : "for", vote.to(), vote.term()))
        .toList();
  }

  @Test
  void itVotesOnceInATermAlsoAfterACrash() {
    startAndAskForLong();
    askForVotes(request(1, 7));
    assertThat(votes()).containsExactly("for 1 in 7");
    askForVotes(request(2, 7));
    assertThat(votes()).containsExactly("for 1 in 7", "not 2 in 7");
    cluster.store(3).crash();
    startAndAskForLong();
    askForVotes(request(2, 7), request(1, 6));
    assertThat(votes()).containsExactlyInAnyOrder("not 2 in 7", "not 1 in 7");
    askForVotes(request(1, 7));
    assertThat(votes()).endsWith("for 1 in 7");
    askForVotes(request(2, 8));
    assertThat(votes()).endsWith("for 2 in 8");
  }

  /// The first vote is on its way to the disk, where the second question does not see it.
  @Test
  void whoAsksWhileAVoteIsStoredGetsNone() {
    startAndAskForLong();
    askForVotes(request(1, 7), request(2, 7));
    assertThat(votes()).containsExactly("for 1 in 7");
  }

  /// The split that this store applies later finds the vote.
  @Test
  void theReplicaThatComesLaterKeepsTheVote() {
    startAndAskForLong();
    askForVotes(request(1, 7));
    assertThat(votes()).hasSize(1);
    cluster.store(3).bootstrap(range);
    cluster.store(3).loop().open(RANGE);
    ReplicaGroup group = cluster.store(3).group(RANGE);
    assertThat(group.term()).isEqualTo(7);
    Group replica = Objects.requireNonNull(cluster.store(3).loop().present(RANGE));
    cluster.timeline.runFor(Duration.ofSeconds(5)); // so long it votes for nobody after a start
    cluster.store(3).loop().post(() -> replica.step(new NodeId(2), request(2, 7), 0));
    assertThat(votes()).containsExactly("for 1 in 7", "not 2 in 7");
  }
}
