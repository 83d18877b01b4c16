package io.massifdb.rangestore.replication;

/// One step of a membership change. The resulting descriptor travels in the command.
public record ReplicaChange(Kind kind, long replicaId) {
  public enum Kind {
    /// Adds a voter, or promotes a learner.
    ADD_VOTER,
    /// Adds a learner, or demotes a voter.
    ADD_LEARNER,
    REMOVE
  }
}
