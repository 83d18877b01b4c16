package io.massifdb.raft;

/// The role of a node in its current term.
public enum Role {
  /// Takes entries from the leader of its term, if it knows one.
  FOLLOWER,
  /// Asks whether an election could succeed, without disturbing anybody's term.
  PRE_CANDIDATE,
  /// Asks for votes in a new term.
  CANDIDATE,
  /// The only node of its term that appends new entries.
  LEADER
}
