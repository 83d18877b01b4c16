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

  /// Whether a message that the member has just handled is a reason to campaign without a timeout.
  static boolean shouldCampaignAfter(RaftNode member, Message message) {
    return isAheadOfCandidate(member, message) || precedesRival(member, message);
  }

  /// Whether the candidate's log is behind this member's, so that it campaigns in vain. The member
  /// then waits only for its promise, not for its own timeout.
  private static boolean isAheadOfCandidate(RaftNode member, Message message) {
    return message instanceof Message.PreVoteRequest request
        && request.lastIndex() < member.lastIndex()
        && request.lastTerm() == member.term()
        && (member.role() == Role.FOLLOWER || member.role() == Role.PRE_CANDIDATE);
  }

  /// Whether the message comes from a rival in this member's own election, and this member should
  /// try again at once. Two candidates split the vote, and would both wait for a whole timeout. The
  /// one with the better log goes first, because only it can win, and otherwise the lower id.
  private static boolean precedesRival(RaftNode member, Message message) {
    if (!(message instanceof Message.VoteRequest rival)
        || rival.transfer()
        || member.role() != Role.CANDIDATE
        || rival.term() != member.term()) {
      return false;
    }
    long lastTerm = member.termOf(member.lastIndex());
    if (lastTerm != rival.lastTerm()) {
      return lastTerm > rival.lastTerm();
    }
    return member.lastIndex() != rival.lastIndex()
        ? member.lastIndex() > rival.lastIndex()
        : member.id() < rival.from();
  }
}
