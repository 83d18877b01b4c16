package io.massifdb.kvapi;

import java.util.List;
import java.util.Optional;

/// The span and the replicas of a range. It is immutable; `epoch` orders its versions.
public record RangeDescriptor(
    RangeId id,
    KeySpan span,
    List<ReplicaDescriptor> replicas,
    long nextReplicaId,
    RangeEpoch epoch) {
  public RangeDescriptor {
    replicas = List.copyOf(replicas);
  }

  public Optional<ReplicaDescriptor> replicaOn(NodeId node) {
    for (ReplicaDescriptor replica : replicas) {
      if (replica.node().equals(node)) {
        return Optional.of(replica);
      }
    }
    return Optional.empty();
  }

  public Optional<ReplicaDescriptor> replica(long replicaId) {
    for (ReplicaDescriptor replica : replicas) {
      if (replica.replicaId() == replicaId) {
        return Optional.of(replica);
      }
    }
    return Optional.empty();
  }
}
