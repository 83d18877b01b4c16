package io.massifdb.rangestore.loop;

import io.massifdb.raft.Message;
import io.massifdb.raft.RaftNode;
import io.massifdb.raft.Role;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A transfer of leadership. Once it starts, the leader has no lease for the rest of its term,
/// because voters elect the target despite their promise.
final class LeadershipTransfer {
  private record Attempt(long term, long peer, CompletableFuture<Boolean> outcome) {}

  private final RaftNode node;
  private final GroupLease lease;
  private @Nullable Attempt attempt;

  LeadershipTransfer(RaftNode node, GroupLease lease) {
    this.node = node;
    this.lease = lease;
  }

  boolean isUnderWay() {
    return attempt != null;
  }

  /// Fails if this member does not lead, the peer is not a voter, or another transfer is in
  /// progress.
  void begin(long peer, CompletableFuture<Boolean> outcome) {
    if (attempt != null) {
      outcome.complete(false);
    } else if (node.role() != Role.LEADER || peer == RaftNode.NONE) {
      lease.resume();
      outcome.complete(false);
    } else {
      attempt = new Attempt(node.term(), peer, outcome);
      lease.drop();
      node.transferLeadership(peer);
    }
  }

  /// Checks whether the transfer has ended. After a failure the lease of this term must not return,
  /// because the message that tells the target to campaign may still be in flight. So the leader
  /// gives up the term, by stepping a vote request from a candidate with an empty log.
  ///
  /// @return whether the core was stepped
  boolean watch() {
    Attempt current = attempt;
    if (current == null) {
      return false;
    }
    boolean over = node.term() != current.term || node.role() != Role.LEADER;
    if (!over && node.leadTransferee() != RaftNode.NONE) {
      return false;
    }
    if (!over) {
      node.step(new Message.VoteRequest(current.peer, node.id(), current.term + 1, 0, 0, true));
    }
    lease.drop();
    lease.resume();
    attempt = null;
    current.outcome.complete(over);
    return !over;
  }
}
