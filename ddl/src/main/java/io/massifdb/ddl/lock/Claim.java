package io.massifdb.ddl.lock;

import io.massifdb.kvapi.NodeId;

/// An entry of a [LockQueue].
///
/// @param owner the number of the [LockOwner] at its node

record Claim(Claim.Id id, NodeId node, int owner, LockMode mode, Claim.State state) {
  /// @param incarnation an oracle timestamp that the node drew when it started
  record Id(long incarnation, long number) {}

  enum State {
    /// Its owner has yet to see the conflicting fast-path locks of all gateways go.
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

  /// An owner never waits for itself.
  boolean conflictsWith(Claim other) {
    return mode.conflictsWith(other.mode)
        && (owner != other.owner || id.incarnation != other.id.incarnation);
  }
}
