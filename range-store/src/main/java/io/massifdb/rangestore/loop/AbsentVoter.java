package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.raft.HardState;
import io.massifdb.raft.Message;
import io.massifdb.raft.RaftNode;
import io.massifdb.rangestore.log.GroupLog;
import io.massifdb.rangestore.log.RaftLogStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Votes on behalf of replicas that this store should have but does not have yet. A range created
/// by a split has all members of its parent, including those that have not applied the split. If
/// another member is lost for good, the rest may need this vote to elect a leader, and only a
/// leader can send the missing state.
///
/// Such a replica has an empty log, so it may vote for any candidate, once per term. The vote
/// starts its log, and is kept when the state arrives. This is safe because a store never forgets a
/// replica that it had: one that lost its disk returns under a new id.
///
/// It waits a while before it votes, since most splits are applied here a moment later, and a
/// leader elected before that would send a needless snapshot.
///
/// Confined to the loop's thread.
final class AbsentVoter {
  private final RaftLoop loop;

  /// When each range's first vote request arrived.
  private final Map<RangeId, Long> askedSince = new TreeMap<>();

  /// Replicas whose vote is being written. The log shows a vote only once it is durable.
  private final Map<RangeId, Long> underWay = new TreeMap<>();

  AbsentVoter(RaftLoop loop) {
    this.loop = loop;
  }

  void answer(NodeId from, RangeId range, Message.PreVoteRequest request) {
    if (isReady(range, request.to())) {
      loop.opening().ifAbsent(range, () -> grant(from, range, request));
    }
  }

  private void grant(NodeId from, RangeId range, Message.PreVoteRequest request) {
    HardState state = stateOf(range, request.to());
    boolean granted = isFree(state, request.term(), request.from());
    long term = granted ? request.term() : state.term();
    Message answer =
        new Message.PreVoteResponse(request.to(), request.from(), term, !granted, 0, 0);
    loop.frames().add(from, range, answer, 0);
  }

  void answer(NodeId from, RangeId range, Message.VoteRequest request) {
    if (isReady(range, request.to())) {
      loop.opening().ifAbsent(range, () -> vote(from, range, request));
    }
  }

  private void vote(NodeId from, RangeId range, Message.VoteRequest request) {
    HardState state = stateOf(range, request.to());
    if (!isFree(state, request.term(), request.from())) {
      send(from, range, request, state.term(), true);
    } else if (hasLog(range, request.to())) {
      underWay.put(range, request.to());
      HardState vote = new HardState(request.term(), request.from(), 0);
      Runnable onDurable = () -> loop.post(() -> voted(from, range, request));
      loop.log().append(List.of(new RaftLogStore.Append(range, vote, List.of(), true, onDurable)));
    }
  }

  /// Grants the vote only if no group was opened meanwhile, which might have voted differently.
  private void voted(NodeId from, RangeId range, Message.VoteRequest request) {
    underWay.remove(range, request.to());
    if (request.to() > loop.highestRemovedReplica(range)) {
      loop.opening().ifAbsent(range, () -> send(from, range, request, request.term(), false));
    }
  }

  private void send(
      NodeId from, RangeId range, Message.VoteRequest request, long term, boolean rejected) {
    Message answer = new Message.VoteResponse(request.to(), request.from(), term, rejected, 0, 0);
    loop.frames().add(from, range, answer, 0);
  }

  private boolean isReady(RangeId range, long replicaId) {
    long now = loop.nowNanos();
    askedSince.keySet().removeIf(each -> loop.present(each) != null);
    long since = askedSince.computeIfAbsent(range, _ -> now);
    return now - since >= loop.settings().promise().toNanos()
        && underWay.getOrDefault(range, 0L) < replicaId;
  }

  private static boolean isFree(HardState state, long term, long candidate) {
    return term > state.term()
        || (term == state.term() && (state.vote() == RaftNode.NONE || state.vote() == candidate));
  }

  private HardState stateOf(RangeId range, long replicaId) {
    return loop.log()
        .group(range)
        .filter(log -> log.replicaId() == replicaId)
        .map(GroupLog::hardState)
        .orElse(HardState.EMPTY);
  }

  /// Creates the log if needed. Returns false if an earlier replica's log must be destroyed first;
  /// the candidate will ask again.
  private boolean hasLog(RangeId range, long replicaId) {
    Optional<GroupLog> present = loop.log().group(range);
    if (present.isEmpty()) {
      loop.log().create(range, replicaId, 0, 0);
      return true;
    }
    if (present.get().replicaId() < replicaId) {
      loop.log().destroy(range, present.get().replicaId(), () -> {});
    }
    return present.get().replicaId() == replicaId;
  }
}
