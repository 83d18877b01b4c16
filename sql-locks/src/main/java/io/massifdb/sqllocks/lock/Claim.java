package io.massifdb.sqllocks.lock;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionId;
import org.jspecify.annotations.Nullable;

/// A request in a [LockQueue], granted or not.
///
/// @param owner the number of the [LockOwner] at its node
/// @param prepared the prepared transaction that has taken the lock over, if one has. The claim
///   then belongs to no node
record Claim(
    Claim.Id id,
    NodeId node,
    int owner,
    LockMode mode,
    Claim.State state,
    @Nullable TransactionId prepared) {
  Claim(Claim.Id id, NodeId node, int owner, LockMode mode, Claim.State state) {
    this(id, node, owner, mode, state, null);
  }

  /// The owner, in this node's memory, of all claims of the node's previous process.
  static final int EARLIER = Integer.MIN_VALUE;

  /// The owner of a claim that stands for all claims in its node's memory ([KeptQueues]).
  static final int KEEPER = Integer.MIN_VALUE + 1;

  /// @param incarnation an oracle timestamp that the node allocated when it started
  record Id(long incarnation, long number) {}

  enum State {
    /// The claim waits until no gateway has a conflicting fast-path lock.
    DRAINING,
    WAITING,
    GRANTED
  }

  Claim in(State next) {
    return new Claim(id, node, owner, mode, next, prepared);
  }

  /// It keeps its id, under which the gateways know its barriers.
  Claim heldBy(TransactionId transaction) {
    return new Claim(id, new NodeId(0), 0, mode, State.GRANTED, transaction);
  }

  boolean isPrepared() {
    return prepared != null;
  }

  boolean isGranted() {
    return state == State.GRANTED;
  }

  boolean isKeeper() {
    return owner == KEEPER;
  }

  boolean isOfSameProcess(Claim other) {
    return id.incarnation == other.id.incarnation && !isPrepared() && !other.isPrepared();
  }

  /// Whether this keeper excludes all that the claim of an advisory lock conflicts with.
  boolean covers(Claim other) {
    return !other.isPrepared() && (mode == LockMode.EXCLUSIVE || other.mode == mode);
  }

  /// An owner never waits for itself.
  boolean conflictsWith(Claim other) {
    return mode.conflictsWith(other.mode) && (owner != other.owner || !isOfSameProcess(other));
  }
}
