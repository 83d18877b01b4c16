package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.raft.Message;
import io.massifdb.raft.RaftNode;
import io.massifdb.raft.Role;
import java.util.ArrayList;
import java.util.List;

/// Speeds up failover. When the leader's whole store is silent, the followers campaign one after
/// another as soon as their promises have expired. Raft's random timeouts take up to twice as long,
/// and a transaction waits for the slowest of its ranges. Those timeouts still apply if these
/// attempts fail.
final class FailoverElection {
  /// The ticks of two stores are not aligned, and the other voters' promises must be over too.
  private static final int TICKS_PER_TURN = 2;

  private FailoverElection() {}

  static boolean shouldCampaign(Group group, RaftNode member, RaftLoop loop) {
    NodeId leader = member.role() == Role.FOLLOWER ? group.addresses().of(member.leader()) : null;
    long overdue =
        leader == null
            ? 0
            : loop.links().to(leader).silentTicks() - loop.settings().electionTicks();
    if (overdue < TICKS_PER_TURN) {
      return false;
    }
    List<Long> candidates = new ArrayList<>(member.configuration().voters());
    candidates.remove(Long.valueOf(member.leader()));
    int place = candidates.indexOf(group.replicaId());
    // Each range starts with a different voter, so that the lost store's leases are spread out.
    return place >= 0
        && overdue >= TICKS_PER_TURN * (1 + (place + group.range().value()) % candidates.size());
  }

  /// Whether the candidate's log is behind this member's, so that it campaigns in vain. The member
  /// then waits only for its promise, not for its own timeout.
  static boolean isAheadOfCandidate(RaftNode member, Message message) {
    return message instanceof Message.PreVoteRequest request
        && request.lastIndex() < member.lastIndex()
        && request.lastTerm() == member.term()
        && (member.role() == Role.FOLLOWER || member.role() == Role.PRE_CANDIDATE);
  }
}
