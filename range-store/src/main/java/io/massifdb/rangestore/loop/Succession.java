package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.raft.Message;
import io.massifdb.raft.RaftNode;
import io.massifdb.raft.Role;
import java.util.ArrayList;
import java.util.List;

/**
 * When the leader's whole store has fallen silent, its followers stand for election in turn, as
 * soon as their promises have run out. Raft's random timeouts take up to twice as long, and a
 * transaction waits for the slowest of its ranges. They still apply if these attempts fail.
 */
final class Succession {
  /** The ticks of two stores are not aligned, and the other voters' promises must be over too. */
  private static final int TICKS_PER_TURN = 2;

  private Succession() {}

  static boolean isTurnOf(Group group, RaftNode member, RaftLoop loop) {
    NodeId leader = member.role() == Role.FOLLOWER ? group.addresses().of(member.leader()) : null;
    long overdue =
        leader == null
            ? 0
            : loop.links().to(leader).silentTicks() - loop.settings().electionTicks();
    if (overdue < TICKS_PER_TURN) {
      return false;
    }
    List<Long> heirs = new ArrayList<>(member.configuration().voters());
    heirs.remove(Long.valueOf(member.leader()));
    int place = heirs.indexOf(group.replicaId());
    // Each range begins with another voter, so the leases of the lost store spread.
    return place >= 0
        && overdue >= TICKS_PER_TURN * (1 + (place + group.range().value()) % heirs.size());
  }

  /**
   * Whether a follower that got its entries late stands in vain. The member then need not wait for
   * its own timeout, only for its promise.
   */
  static boolean isAheadOfCandidate(RaftNode member, Message message) {
    return message instanceof Message.PreVoteRequest request
        && request.lastIndex() < member.lastIndex()
        && request.lastTerm() == member.term()
        && (member.role() == Role.FOLLOWER || member.role() == Role.PRE_CANDIDATE);
  }
}
