package io.massifdb.cluster.allocator;

import java.time.Duration;

/// How replicas are spread over the nodes.
///
/// @param interval between two rounds
/// @param deadAfter a node that was silent for so long loses its replicas
/// @param movesPerNode changes under way that bring a node a replica, at most
/// @param transfersPerRound leases that move in one round for every three nodes, at most
/// @param replicaSlack nodes may differ by so many replicas, or a twentieth of the mean
/// @param leaseSlack nodes may differ by so many leases, or a tenth of the mean
public record AllocatorSettings(
    Duration interval,
    Duration deadAfter,
    int movesPerNode,
    int transfersPerRound,
    int replicaSlack,
    int leaseSlack) {
  public static final AllocatorSettings DEFAULT =
      new AllocatorSettings(Duration.ofSeconds(3), Duration.ofMinutes(5), 2, 4, 2, 4);

  public AllocatorSettings withDeadAfter(Duration silence) {
    return new AllocatorSettings(
        interval, silence, movesPerNode, transfersPerRound, replicaSlack, leaseSlack);
  }

  public AllocatorSettings withInterval(Duration pause) {
    return new AllocatorSettings(
        pause, deadAfter, movesPerNode, transfersPerRound, replicaSlack, leaseSlack);
  }
}
