package io.massifdb.rangestore.replication;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.raft.PeerProgress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/// This node's member of one range's Raft group, as the replica sees it. Any thread may call any
/// method, and none blocks. The role and term may be slightly stale, but [#leaseTerm] is safe to
/// rely on.
public interface ReplicaGroup {
  RangeId range();

  /// This member's Raft id.
  long replicaId();

  long term();

  boolean isLeader();

  /// The node that leads, as far as known.
  Optional<NodeId> leader();

  /// Returns the term of this replica's valid lease, or empty. A leader has a lease once it has
  /// applied an entry of its term and a quorum of every active configuration has acknowledged it,
  /// until it starts a transfer. Each call reads the clock; a read must check both before and after
  /// producing its result.
  OptionalLong leaseTerm();

  /// As [LeaseView#confirmLeadership].
  CompletableFuture<Boolean> confirmLeadership(long term);

  /// The last log index whose effects the engine holds.
  long appliedIndex();

  /// Proposes a command that was evaluated in `term`. It enters the log only as an entry of that
  /// term, and is never forwarded or proposed again. The future completes on one of the loop's
  /// threads, so dependent actions must not block.
  CompletableFuture<ProposalOutcome> propose(long term, byte[] command);

  /// Proposes a command together with a membership change. Both take effect when the entry is
  /// applied, or neither does if the state machine refuses it. Several changes, or replacing a
  /// voter, go through a joint configuration that the leader ends by itself. The proposal is
  /// dropped while an earlier change is in progress.
  ///
  /// A new replica's id is the descriptor's `nextReplicaId`, which the command increments. A lower
  /// id that is not a member counts as removed, and its store deletes the replica as soon as it
  /// learns that.
  CompletableFuture<ProposalOutcome> changeReplicas(
      long term, List<ReplicaChange> changes, byte[] command);

  /// Transfers leadership. From this call on, [#leaseTerm] is empty in this term. Completes with
  /// true when another node leads, or with false if the transfer failed, in which case the group
  /// holds a new election.
  CompletableFuture<Boolean> transferLeadership(NodeId target);

  ConfigurationState configuration();

  /// Returns each member's progress by replica id on a leader, and an empty map elsewhere.
  SortedMap<Long, PeerProgress> progress();

  /// Size of the log on disk since the last truncation.
  long logBytes();

  /// Campaigns now, and at each tick for a second until there is a leader. Use it for groups known
  /// to have no leader, such as the right side of a split on the node that led the left side.
  void campaign();

  /// Permanently removes this member from the store: no replica with this or a lower id is opened
  /// here again. The caller must have checked that the group no longer relies on it.
  ///
  /// @param deleteData true deletes everything in [RangeStateMachine#spans]; false if a merge took
  ///   the data over, see [Absorptions]
  CompletableFuture<Void> destroy(boolean deleteData);
}
