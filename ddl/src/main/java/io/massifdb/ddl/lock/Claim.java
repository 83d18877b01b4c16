package io.massifdb.ddl.lock;

import io.massifdb.kvapi.NodeId;

/// A request in a [LockQueue], granted or not.
///
/// @param owner the number of the [LockOwner] at its node

record Claim(Claim.Id id, NodeId node, int owner, LockMode mode, Claim.State state) {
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
    return new Claim(id, node, owner, mode, next);
  }

  boolean isGranted() {
    return state == State.GRANTED;
  }

  boolean isKeeper() {
    return owner == KEEPER;
  }

  boolean isOfSameProcess(Claim other) {
    return id.incarnation == other.id.incarnation;
  }

  /// Whether this keeper excludes all that the claim of an advisory lock conflicts with.
  boolean covers(Claim other) {
    return mode == LockMode.EXCLUSIVE || other.mode == mode;
  }

  /// An owner never waits for itself.
  boolean conflictsWith(Claim other) {
    return mode.conflictsWith(other.mode) && (owner != other.owner || !isOfSameProcess(other));
  }
}
